/** The scaffolding around a student's Raft code, as in starters/. It dispatches inputs and collects outputs. */

import { assertPresent, unreachable } from '../../../core/base/index.ts';
import {
  type AppendEntriesBody,
  type AppendEntriesReplyBody,
  type ClientReplyBody,
  type CustomMessage,
  type DoneBody,
  type InitBody,
  isCustomBody,
  type LabAnswer,
  type LabCommand,
  type LabEntry,
  type LabInput,
  type LabRole,
  type LabTask,
  type PeerBody,
  type PersistentName,
  type RequestVoteBody,
  type RequestVoteReplyBody,
} from '../cluster/protocol.ts';
import { runTask } from '../cluster/tasks.ts';

export abstract class LabNode {
  readonly id: string;
  readonly peers: readonly string[];
  readonly majority: number;

  currentTerm: number;
  votedFor: string | null;
  /** `log[0]` is a placeholder of term 0, so that `log[i]` is the entry at index i. */
  log: LabEntry[];
  /** Any JSON value, which `persist('custom')` saves. */
  custom: unknown;

  role: LabRole = 'follower';
  leaderId: string | null = null;
  commitIndex = 0;
  lastApplied = 0;
  nextIndex: Record<string, number> = {};
  matchIndex: Record<string, number> = {};

  /** A random number in [0, 1) for election timeouts. The test harness supplies a new one with each input. */
  random = 0;
  #messages: LabAnswer['messages'][number][] = [];
  #persist = new Set<PersistentName>();
  #electionTimerMs: number | null = null;
  #reportedLog: LabEntry[];

  constructor({ nodeId, nodeIds, currentTerm, votedFor, log, custom }: InitBody) {
    this.id = nodeId;
    this.peers = nodeIds.filter((id) => id !== nodeId);
    this.majority = Math.floor(nodeIds.length / 2) + 1;
    this.currentTerm = currentTerm;
    this.votedFor = votedFor;
    this.log = [{ term: 0, command: null }, ...log];
    this.custom = copyOf(custom);
    this.#reportedLog = [...this.log];
  }

  abstract onStart(): void;
  abstract onElectionTimeout(): void;
  abstract onHeartbeatTimeout(): void;
  abstract onRequestVote(from: string, request: RequestVoteBody): void;
  abstract onRequestVoteReply(from: string, reply: RequestVoteReplyBody): void;
  abstract onAppendEntries(from: string, request: AppendEntriesBody): void;
  abstract onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void;
  abstract onClientRequest(command: LabCommand): void;

  /** Handles a message of any type that Figure 2 does not have. */
  onMessage(_from: string, _body: CustomMessage): void {}

  get lastLogIndex(): number {
    return this.log.length - 1;
  }

  send(dest: string, body: PeerBody | ClientReplyBody | CustomMessage): void {
    this.#messages.push({ src: this.id, dest, body: body as PeerBody | ClientReplyBody });
  }

  /** Marks fields to be written to disk, with the values that they have when the handler returns. */
  persist(...names: PersistentName[]): void {
    for (const name of names) this.#persist.add(name);
  }

  setElectionTimer(ms: number): void {
    this.#electionTimerMs = ms;
  }

  answer(input: LabInput): LabAnswer {
    this.random = input.random;
    this.#messages = [];
    this.#persist.clear();
    this.#electionTimerMs = null;
    this.#handle(input);
    return { messages: this.#messages, done: this.#done(), stderr: '' };
  }

  #handle({ src, body }: LabInput): unknown {
    if (isCustomBody(body)) return this.onMessage(src, body);
    switch (body.type) {
      case 'Init':
        return this.onStart();
      case 'ElectionTimeout':
        return this.onElectionTimeout();
      case 'HeartbeatTimeout':
        return this.onHeartbeatTimeout();
      case 'RequestVote':
        return this.onRequestVote(src, body);
      case 'RequestVoteReply':
        return this.onRequestVoteReply(src, body);
      case 'AppendEntries':
        return this.onAppendEntries(src, body);
      case 'AppendEntriesReply':
        return this.onAppendEntriesReply(src, body);
      case 'ClientRequest':
        return this.onClientRequest(body.command);
      default:
        return unreachable(body);
    }
  }

  #done(): DoneBody {
    const { role, currentTerm, votedFor, commitIndex, lastApplied, leaderId } = this;
    const log = this.#logChange();
    return {
      type: 'Done',
      ...{ role, currentTerm, votedFor, commitIndex, lastApplied, leaderId },
      ...(log && { log }),
      ...(this.#persist.size > 0 && { persist: [...this.#persist] }),
      ...(this.#persist.has('custom') && { custom: copyOf(this.custom) }),
      ...(this.#electionTimerMs !== null && { electionTimerMs: this.#electionTimerMs }),
      ...(role === 'leader' && {
        nextIndex: { ...this.nextIndex },
        matchIndex: { ...this.matchIndex },
      }),
    };
  }

  #logChange(): DoneBody['log'] {
    const { log } = this;
    let from = 1;
    while (from < log.length && log[from] === this.#reportedLog[from]) from += 1;
    if (from === log.length && from === this.#reportedLog.length) return undefined;
    this.#reportedLog = [...log];
    return { from, entries: log.slice(from) };
  }
}

/** Keeps a change in a node's memory from reaching its disk. */
function copyOf(value: unknown): unknown {
  return value === undefined ? value : JSON.parse(JSON.stringify(value));
}

export type LabNodeClass = new (init: InitBody) => LabNode;

/** Returns a function that runs a test task on in-process `NodeClass` nodes, which keep their state between tasks. */
export function nodesOfClass(NodeClass: LabNodeClass): <Result>(task: LabTask<Result>) => Result {
  const nodes = new Map<string, LabNode>();
  const answer = (input: LabInput) => {
    if (input.body.type === 'Init') nodes.set(input.dest, new NodeClass(input.body));
    return assertPresent(nodes.get(input.dest), 'Init comes first').answer(input);
  };
  return (task) => runTask(task, answer);
}
