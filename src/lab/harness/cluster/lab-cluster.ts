/** The test harness for a student's Raft nodes. Simulates their network, timers, disks and clients step by step. */

import { assert, Prng, unreachable } from '../../../core/base/index.ts';
import { LabNetwork, messageNamed } from './network.ts';
import { afterAnswer, deadNode, emptyLabDisk } from './node-state.ts';
import {
  type ClientReplyBody,
  type Envelope,
  harnessName,
  type InputBody,
  isCustomBody,
  type LabCommand,
  type LabDisk,
  type LabInput,
  type LabTask,
  type PeerBody,
  type ProgramFault,
  snapshotsVersion,
  takeSnapshotBody,
} from './protocol.ts';
import { reportedLog } from './reported-log.ts';
import { snapshotIndexOf } from './snapshots.ts';
import type { LabCall, LabMoment, LabNodeState, LabTurn, StepEffect } from './state.ts';
import type { DeliverStep, PlainStep, RequestStep, RetryStep } from './steps.ts';

/** Only this many of the latest client requests are kept. */
const callsKeptMax = 1000;
/** A real restart takes time. A node may rely on that, for example by putting its start time into request ids. */
const restartMs = 100;

/** A number of empty nodes, which are named n1, n2 and so on, or each node's name with what its disk holds. */
export type StartingNodes = number | ReadonlyMap<string, LabDisk>;

export class LabCluster {
  readonly ids: readonly string[];
  readonly #prng: Prng;
  readonly #network = new LabNetwork();
  /** How far each node's clock is ahead, because it was restarted or its timers were fired early. */
  readonly #leadsMs = new Map<string, number>();
  #nodes: readonly LabNodeState[];
  #calls: readonly LabCall[] = [];
  #clients = 0;
  #turns = 0;
  #nowMs = 0;

  constructor(nodes: StartingNodes, seed: number) {
    this.#nodes =
      typeof nodes === 'number'
        ? Array.from({ length: nodes }, (_, at) => deadNode(`n${at + 1}`, emptyLabDisk))
        : [...nodes].map(([id, disk]) => deadNode(id, disk));
    this.ids = this.#nodes.map(({ id }) => id);
    this.#prng = new Prng(seed);
  }

  get moment(): LabMoment {
    const { messages } = this.#network;
    return { nowMs: this.#nowMs, nodes: this.#nodes, messages, calls: this.#calls };
  }

  /** Advances the simulated clock. Timers and messages that become due wait until the caller runs them with `take`. */
  passTimeTo(atMs: number): void {
    this.#nowMs = Math.max(this.#nowMs, atMs);
  }

  dropMessages(): void {
    for (const message of this.#network.messages) this.#network.remove(message);
  }

  /** Starts the nodes in order, stopping at the first whose program fails. */
  *start(): LabTask<LabTurn[]> {
    const turns: LabTurn[] = [];
    for (const node of this.#nodes) {
      const turn = yield* this.#init(node);
      turns.push(turn);
      if (turn.fault) break;
    }
    return turns;
  }

  /** Runs one step. Returns null if it is impossible now, for example because its node is dead or its message gone. */
  *take(step: PlainStep): LabTask<StepEffect | null> {
    if (step.type === 'deliver') return yield* this.#deliver(step);
    if (step.type === 'drop') {
      const message = messageNamed(this.#network.messages, step);
      if (message) this.#network.remove(message);
      return message && { turns: [], message };
    }
    const node = this.#node(step.node);
    if (!node || (!node.isRunning && step.type !== 'restart')) return null;
    const turns = yield* this.#actOn(node, step);
    return turns && { turns, message: null };
  }

  *#actOn(
    node: LabNodeState,
    step: Extract<PlainStep, { readonly node: string }>,
  ): LabTask<LabTurn[] | null> {
    const leads = node.role === 'leader';
    switch (step.type) {
      case 'kill':
        this.#update(deadNode(node.id, node.disk));
        return [];
      case 'restart':
        this.#advanceClockOf(node.id, restartMs);
        return [yield* this.#init(deadNode(node.id, node.disk))];
      case 'timeout':
        if (leads || node.electionTimerMs === null) return null;
        return [yield* this.#fireTimer(node, 'ElectionTimeout')];
      case 'heartbeat':
        return leads ? [yield* this.#fireTimer(node, 'HeartbeatTimeout')] : null;
      case 'snapshot':
        if (node.protocolVersion < snapshotsVersion) return null;
        return [yield* this.#turn(node, harnessName, takeSnapshotBody)];
      case 'retry':
        return yield* this.#retry(node, step);
      case 'set':
        return yield* this.#writes(node, step, step.count);
      case 'get':
        return [yield* this.#request(node, step)];
      default:
        return unreachable(step);
    }
  }

  #init(node: LabNodeState): LabTask<LabTurn> {
    const { id: nodeId, disk } = node;
    const log = disk.log.slice(snapshotIndexOf(disk));
    return this.#turn(node, harnessName, { type: 'Init', nodeId, nodeIds: this.ids, ...disk, log });
  }

  #fireTimer(node: LabNodeState, type: 'ElectionTimeout' | 'HeartbeatTimeout'): LabTask<LabTurn> {
    const earlyMs = Math.max(0, Math.ceil((node.timerDueMs ?? 0) - this.#nowMs));
    this.#advanceClockOf(node.id, earlyMs);
    return this.#turn(node, harnessName, { type });
  }

  #advanceClockOf(id: string, byMs: number): void {
    this.#leadsMs.set(id, (this.#leadsMs.get(id) ?? 0) + byMs);
  }

  *#writes(node: LabNodeState, step: RequestStep, count = 1): LabTask<LabTurn[]> {
    let turn = yield* this.#request(node, step);
    const turns = [turn];
    while (turns.length < count && !turn.fault) {
      turn = yield* this.#request(turn.after, { ...step, key: `${step.key}${turns.length + 1}` });
      turns.push(turn);
    }
    return turns;
  }

  #request(node: LabNodeState, step: RequestStep): LabTask<LabTurn> {
    this.#clients += 1;
    const client = `c${this.#clients}`;
    const { key } = step;
    const command: LabCommand =
      step.type === 'set'
        ? { client, op: 'set', key, value: step.value }
        : { client, op: 'get', key };
    return this.#call(node, command, false);
  }

  *#retry(node: LabNodeState, { key, value }: RetryStep): LabTask<LabTurn[] | null> {
    const first = this.#calls.findLast(
      ({ command, isRetry }) =>
        !isRetry &&
        command.key === key &&
        (command.op === 'set' ? command.value : undefined) === value,
    );
    return first ? [yield* this.#call(node, first.command, true)] : null;
  }

  #call(node: LabNodeState, command: LabCommand, isRetry: boolean): LabTask<LabTurn> {
    const sentInTurn = this.#turns + 1;
    const call = { node: node.id, command, sentInTurn, answeredInTurn: null, reply: null, isRetry };
    this.#calls = [...this.#calls.slice(1 - callsKeptMax), call];
    return this.#turn(node, command.client, { type: 'ClientRequest', command });
  }

  *#deliver(step: DeliverStep): LabTask<StepEffect | null> {
    const message = messageNamed(this.#network.messages, step);
    const node = this.#node(step.to);
    if (!message || !node?.isRunning) return null;
    if (!step.keepsCopy) this.#network.remove(message);
    const { body } = message;
    const arriving =
      body.type === 'AppendEntries' && step.entriesMax !== undefined && !node.wholeMessages
        ? { ...body, entries: body.entries.slice(0, step.entriesMax) }
        : body;
    const turn = yield* this.#turn(node, message.src, arriving);
    const reply = step.withReply && replyIn(turn);
    if (!reply) return { turns: [turn], message };
    const name = { from: step.to, to: step.from, message: reply.body.type, position: -1 };
    const back = yield* this.#deliver({ type: 'deliver', ...name });
    return { turns: [turn, ...(back?.turns ?? [])], message };
  }

  *#turn(before: LabNodeState, src: string, body: InputBody): LabTask<LabTurn> {
    this.#turns += 1;
    const nowMs = Math.floor(this.#nowMs) + (this.#leadsMs.get(before.id) ?? 0);
    const input = { src, dest: before.id, body, random: this.#prng.next(), nowMs };
    const answer = yield input;
    if ('fault' in answer) return this.#fail(before, input, answer);
    const { messages: sent, done, stderr } = answer;
    const log = reportedLog(before, input, done, this.#nodes);
    if (typeof log === 'string')
      return this.#fail(before, input, { fault: 'protocol', text: log, stderr });
    const after = this.#update(afterAnswer(before, input, answer, log, this.#nowMs));
    const toPeers: Omit<Envelope<PeerBody>, 'src'>[] = [];
    for (const { dest, body: message } of sent) {
      if (message.type === 'ClientReply') this.#answerCall(dest, message);
      else toPeers.push({ dest, body: message });
    }
    this.#network.add(before.id, toPeers, this.#nowMs);
    return {
      number: this.#turns,
      atMs: this.#nowMs,
      input,
      before,
      stderr,
      sent,
      after,
      fault: null,
    };
  }

  #fail(before: LabNodeState, input: LabInput, fault: ProgramFault): LabTurn {
    const after = this.#update(deadNode(before.id, before.disk));
    const { stderr } = fault;
    return {
      number: this.#turns,
      atMs: this.#nowMs,
      input,
      before,
      stderr,
      sent: [],
      after,
      fault,
    };
  }

  /** Records the first reply that any node sends to a client. Later replies are ignored, until the client retries. */
  #answerCall(client: string, reply: ClientReplyBody): void {
    const at = this.#calls.findLastIndex(({ command }) => command.client === client);
    const call = this.#calls[at];
    if (call?.reply === null)
      this.#calls = this.#calls.with(at, { ...call, reply, answeredInTurn: this.#turns });
  }

  #node(id: string): LabNodeState | undefined {
    return this.#nodes.find((node) => node.id === id);
  }

  #update(after: LabNodeState): LabNodeState {
    assert(this.ids.includes(after.id), 'only a node of the cluster has a state');
    this.#nodes = this.#nodes.map((node) => (node.id === after.id ? after : node));
    return after;
  }
}

/** Finds a node's reply to its input. A custom message X that gets no XReply is answered by the first message back. */
function replyIn({ input, sent }: LabTurn): LabTurn['sent'][number] | undefined {
  const back = sent.filter(({ dest }) => dest === input.src);
  const named = back.find(({ body }) => body.type === `${input.body.type}Reply`);
  return named ?? (isCustomBody(input.body) ? back[0] : undefined);
}
