/**
 * Steers a test cluster towards goals such as "elect this node". It relies only on the state that the nodes report, so
 * it works with any Raft implementation.
 */

import { assertPresent } from '../../../core/base/index.js';
import { nameOfMessage } from '../cluster/network.js';
import type { LabTask, PeerBody } from '../cluster/protocol.js';
import type { LabMoment, LabNodeState, WaitingMessage } from '../cluster/state.js';
import type { DeliverStep, LabStep, LabTrace } from '../cluster/steps.js';
import type { Harm } from '../judge/harm.js';
import { JudgedRun } from '../judge/judged-run.js';
import type { SearchPowers } from './stages.js';

export type HarmTest = (harm: Harm) => boolean;
type Delivery = Pick<DeliverStep, 'entriesMax' | 'keepsCopy'>;

/** The most elections to try for one node. It may need one to learn the current term, and one to get ahead of it. */
const electionRoundsMax = 3;
const replicationRoundsMax = 8;

export class Explorer {
  readonly powers: SearchPowers;
  /** How many inputs, such as messages and timeouts, the nodes have been given so far. */
  inputs = 0;
  /** While true, every delivered message is duplicated, so that the copy can arrive much later. */
  keepsCopies = false;
  readonly run: JudgedRun;
  readonly #isWanted: HarmTest;

  constructor({ nodes, seed }: Omit<LabTrace, 'steps'>, powers: SearchPowers, isWanted: HarmTest) {
    this.powers = powers;
    this.run = new JudgedRun(nodes, seed);
    this.#isWanted = isWanted;
  }

  get moment(): LabMoment {
    return this.run.moment;
  }

  get running(): LabNodeState[] {
    return this.moment.nodes.filter(({ isRunning }) => isRunning);
  }

  get majority(): number {
    return Math.floor(this.moment.nodes.length / 2) + 1;
  }

  get found(): LabTrace | null {
    return this.run.harms.some(this.#isWanted) ? this.run.trace : null;
  }

  /** True once a node's program has failed or the search has found its violation. Further steps are ignored. */
  get isOver(): boolean {
    return this.run.isBroken || this.run.harms.some(this.#isWanted);
  }

  node(id: string): LabNodeState {
    const node = this.moment.nodes.find((other) => other.id === id);
    return assertPresent(node, 'the search names only nodes of the cluster');
  }

  peersOf(id: string, except?: string): string[] {
    return this.running.map((node) => node.id).filter((other) => other !== id && other !== except);
  }

  *start(): LabTask<void> {
    this.inputs += (yield* this.run.start()).turns.length;
  }

  *take(step: LabStep): LabTask<void> {
    if (this.isOver) return;
    const { turns } = yield* this.run.take(step);
    this.inputs += turns.length;
  }

  /** Checks that, once faults stop, the nodes elect a leader and serve the kinds of request that are under test. */
  calm(): LabTask<void> {
    const { writes, reads } = this.powers;
    const goal = writes ? 'write' : 'leader';
    return this.take({ type: 'calm', goal: reads ? 'read' : goal });
  }

  /** Sends a SET to `node`. Each SET has a unique value, so that a GET reveals which write it saw. */
  write(node: string, key: string): LabTask<void> {
    return this.take({ type: 'set', node, key, value: `${this.moment.calls.length + 1}` });
  }

  newest(from: string, to: string, type: PeerBody['type']): WaitingMessage | undefined {
    return this.moment.messages.findLast(
      ({ src, dest, body }) => src === from && dest === to && body.type === type,
    );
  }

  deliver(message: WaitingMessage, options: Delivery = {}): LabTask<void> {
    const name = nameOfMessage(this.moment.messages, message);
    const copy = this.keepsCopies && { keepsCopy: true };
    return this.take({ type: 'deliver', ...name, ...options, ...copy });
  }

  /** Delivers a request and then its reply, which it returns. */
  *exchange(request: WaitingMessage, options: Delivery = {}): LabTask<PeerBody | null> {
    const sentBefore = this.moment.messages.at(-1)?.number ?? 0;
    yield* this.deliver(request, options);
    const reply = this.moment.messages.find(
      ({ number, dest, body }) =>
        number > sentBefore && dest === request.src && body.type === `${request.body.type}Reply`,
    );
    if (reply) yield* this.deliver(reply);
    return reply?.body ?? null;
  }

  /** Exchanges RequestVote with each voter in order, for as long as node `id` is a candidate. */
  *canvass(id: string, voters: readonly string[]): LabTask<void> {
    for (const voter of voters) {
      const request = this.newest(id, voter, 'RequestVote');
      if (request && this.node(id).role === 'candidate') yield* this.exchange(request);
    }
  }

  /** Tries to make the node the leader of a new term, delivering its RequestVote only to `voters`. */
  *elect(id: string, voters: readonly string[]): LabTask<void> {
    if (this.node(id).role === 'leader') yield* this.#depose(id);
    for (let round = 0; round < electionRoundsMax && this.node(id).role !== 'leader'; round += 1) {
      yield* this.take({ type: 'timeout', node: id });
      const term = this.node(id).currentTerm;
      const isAhead = voters.every((voter) => this.node(voter).currentTerm < term);
      yield* this.canvass(id, voters);
      if (isAhead) return;
    }
  }

  /** Makes a leader step down by having it contact a node with a later term, if there is one. */
  *#depose(id: string): LabTask<void> {
    const [latest] = this.running.sort((a, b) => b.currentTerm - a.currentTerm);
    if (!latest || latest.currentTerm <= this.node(id).currentTerm) return;
    const request = yield* this.appendEntries(id, latest.id);
    if (request) yield* this.exchange(request);
  }

  /** Returns an up-to-date AppendEntries from leader `id` to `follower`, forcing a heartbeat if none is pending. */
  *appendEntries(id: string, follower: string): LabTask<WaitingMessage | undefined> {
    const { currentTerm, log, commitIndex } = this.node(id);
    const body = this.newest(id, follower, 'AppendEntries')?.body;
    const isCurrent =
      body?.type === 'AppendEntries' &&
      body.term === currentTerm &&
      body.prevLogIndex + body.entries.length === log.length &&
      (body.entries.length > 0 || body.leaderCommit === commitIndex);
    if (!isCurrent) yield* this.take({ type: 'heartbeat', node: id });
    return this.newest(id, follower, 'AppendEntries');
  }

  /** Replicates the leader's log to one follower, up to `lastIndex`. */
  *replicate(id: string, follower: string, lastIndex = this.node(id).log.length): LabTask<void> {
    let request = yield* this.appendEntries(id, follower);
    for (let round = 0; round < replicationRoundsMax; round += 1) {
      if (request?.body.type !== 'AppendEntries') return;
      const { prevLogIndex, entries } = request.body;
      const entriesMax = Math.max(1, lastIndex - prevLogIndex);
      const delivery = entriesMax < entries.length ? { entriesMax } : {};
      const reply = yield* this.exchange(request, delivery);
      if (reply?.type !== 'AppendEntriesReply' || this.node(id).role !== 'leader') return;
      if (reply.success && prevLogIndex + entries.length >= lastIndex) return;
      const next = this.newest(id, follower, 'AppendEntries');
      if (!next || next.number <= request.number) yield* this.take({ type: 'heartbeat', node: id });
      request = this.newest(id, follower, 'AppendEntries');
    }
  }
}
