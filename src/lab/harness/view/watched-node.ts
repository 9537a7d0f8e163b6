/** What the UIs show of one lab node: its Raft state, its keys and its stderr. */

import { LetoError, withVisibleControls } from '../../../core/base/index.ts';
import {
  emptyReport,
  entriesAskedMax,
  type KeysAnswer,
  type LogAnswer,
  linesKeptMax,
  type NodeId,
  type NodeReport,
  type NodeView,
  nodeId,
  type PeerReport,
  type TermRun,
  termRunsMax,
} from '../../../core/control/index.ts';
import type { LogIndex, Term } from '../../../core/raft/index.ts';
import type { LabEntry } from '../cluster/protocol.ts';
import { snapshotIndexOf } from '../cluster/snapshots.ts';
import type { LabNodeState } from '../cluster/state.ts';
import { sharedLength } from '../judge/entries.ts';
import { shownCommand, shownLabText } from './client-notes.ts';
import { SendingRate } from './message-notes.ts';
import { NodeTraffic } from './node-traffic.ts';

const lastCommandsMax = 40;
const sampledKeysMax = 8;
const charsMax = { sampled: 32, asked: 64, line: 500 } as const;

/** The state as last reported to the UIs, kept to detect changes. */
interface Reported {
  readonly log: readonly LabEntry[] | null;
  readonly logTerms: readonly TermRun[];
  readonly report: string;
  readonly atMs: number;
}

export class WatchedNode {
  readonly id: NodeId;
  readonly traffic: NodeTraffic;
  readonly rate = new SendingRate();
  readonly #ids: readonly NodeId[];
  #state: LabNodeState;
  /** The node's keys and values, least recently written first, rebuilt from the entries it reports as applied. */
  readonly #store = new Map<string, string>();
  readonly #appliedClients = new Set<string>();
  #hasNewKeys = true;
  #lines: readonly string[] = [];
  #reported: Reported = { log: null, logTerms: [], report: '', atMs: 0 };
  #hasMoved = true;

  constructor(state: LabNodeState, ids: readonly string[]) {
    this.id = nodeId(state.id);
    this.traffic = new NodeTraffic(ids);
    this.#ids = ids.map(nodeId);
    this.#state = state;
  }

  get state(): LabNodeState {
    return this.#state;
  }

  get lines(): readonly string[] {
    return this.#lines;
  }

  recordStderr(text: string): void {
    if (text === '') return;
    const lines = text.trimEnd().split(/\r?\n/).slice(-linesKeptMax);
    const shown = lines.map((line) => withVisibleControls(line.slice(0, charsMax.line)));
    this.#lines = [...this.#lines, ...shown].slice(-linesKeptMax);
  }

  /** Sets the state to display. A dead node keeps its commitIndex and lastApplied, capped at its saved log's end. */
  become(after: LabNodeState): void {
    const before = this.#state;
    this.#hasMoved = true;
    if (!after.isRunning) {
      const kept = sharedLength(before.log, after.log);
      const commitIndex = Math.min(before.commitIndex, kept);
      this.#state = { ...after, commitIndex, lastApplied: Math.min(before.lastApplied, kept) };
      this.#store.clear();
      return;
    }
    this.#state = after;
    const startsAnew = !before.isRunning || after.lastApplied < before.lastApplied;
    if (startsAnew) {
      this.#store.clear();
      this.#appliedClients.clear();
    }
    this.#hasNewKeys ||= startsAnew;
    const applied = after.log.slice(startsAnew ? 0 : before.lastApplied, after.lastApplied);
    for (const { command } of applied) {
      if (command?.op !== 'set' || this.#appliedClients.has(command.client)) continue;
      this.#appliedClients.add(command.client);
      this.#store.delete(command.key);
      this.#store.set(command.key, command.value);
      this.#hasNewKeys = true;
    }
  }

  /** Returns what changed in the node's display since the last call. An idle node updates only once per `quietMs`. */
  takeChange(nowMs: number, quietMs: number): Partial<NodeView> {
    if (!this.#hasMoved && nowMs < this.#reported.atMs + quietMs) return {};
    this.#hasMoved = false;
    const { log, isRunning } = this.#state;
    const hasNewLog = log !== this.#reported.log;
    const logTerms = hasNewLog ? termRunsOf(log) : this.#reported.logTerms;
    const report = this.#report(logTerms, nowMs);
    const text = JSON.stringify(report);
    const lastCommands =
      hasNewLog && log.slice(-lastCommandsMax).map((e) => shownCommand(e.command));
    const change = {
      ...(text !== this.#reported.report && { report }),
      ...(lastCommands && { lastCommands }),
      ...(isRunning && this.#hasNewKeys && { store: this.#storeSample() }),
    };
    this.#reported = { log, logTerms, report: text, atMs: nowMs };
    this.#hasNewKeys = false;
    return change;
  }

  /** Returns a range of log entries. For a dead node, they come from its persisted log. */
  entries(from: number | null, to: number | null): LogAnswer {
    const { log, commitIndex, lastApplied } = this.#state;
    const last = Math.min(to ?? log.length, log.length);
    const first = from ?? Math.max(1, last - entriesAskedMax + 1);
    const asked = log.slice(first - 1, Math.min(last, first - 1 + entriesAskedMax));
    const entries = asked.map(({ term, command }, at) => ({
      index: (first + at) as LogIndex,
      term: term as Term,
      command: shownCommand(command),
      committed: first + at <= commitIndex,
      applied: first + at <= lastApplied,
    }));
    return { node: this.id, firstLogIndex: 1 as LogIndex, entries };
  }

  /** @throws {LetoError} LETO_NODE_STATE */
  keys(prefix: string, max: number): KeysAnswer {
    if (!this.#state.isRunning) {
      throw new LetoError('LETO_NODE_STATE', `${this.id} is dead; restart it`);
    }
    const keys = [...this.#store.keys()].filter((key) => key.startsWith(prefix)).sort();
    return { pairs: this.#pairs(keys.slice(0, max), charsMax.asked), count: keys.length };
  }

  #storeSample(): KeysAnswer {
    const keys = [...this.#store.keys()].slice(-sampledKeysMax).reverse();
    return { pairs: this.#pairs(keys, charsMax.sampled), count: this.#store.size };
  }

  #pairs(keys: readonly string[], chars: number): KeysAnswer['pairs'] {
    return keys.map((key) => ({
      key: shownLabText(key, chars),
      value: shownLabText(this.#store.get(key) ?? '', chars),
    }));
  }

  #report(logTerms: readonly TermRun[], nowMs: number): NodeReport {
    const state = this.#state;
    const { role, log, timerDueMs, electionTimerMs } = state;
    const { granted, needed } = this.traffic.tallyOf(state);
    const waits = role !== 'leader' && timerDueMs !== null && electionTimerMs !== null;
    return {
      // A student's node lacks some fields, such as those for learners. The UIs hide them.
      ...emptyReport,
      role,
      term: state.currentTerm as Term,
      votedFor: state.votedFor as NodeId | null,
      leader: state.leaderId as NodeId | null,
      lastLogIndex: log.length as LogIndex,
      lastLogTerm: (log.at(-1)?.term ?? 0) as Term,
      commitIndex: state.commitIndex as LogIndex,
      lastApplied: state.lastApplied as LogIndex,
      snapshotIndex: snapshotIndexOf(state) as LogIndex,
      votes: role === 'candidate' ? { granted: granted.length, needed } : null,
      logTerms,
      voters: this.#ids,
      peers: role === 'leader' ? this.#peers() : [],
      keys: this.#store.size,
      electionTimer: waits
        ? {
            leftMs: Math.max(0, Math.round(timerDueMs - nowMs)),
            timeoutMs: Math.max(1, Math.round(electionTimerMs)),
          }
        : null,
    };
  }

  /** Lists only peers for which the node reported the optional `nextIndex` and `matchIndex`. */
  #peers(): PeerReport[] {
    return this.#ids.flatMap((id) => {
      const nextIndex = this.#state.nextIndex[id] as LogIndex | undefined;
      const matchIndex = this.#state.matchIndex[id] as LogIndex | undefined;
      if (id === this.id || nextIndex === undefined || matchIndex === undefined) return [];
      return [{ id, nextIndex, matchIndex, mode: 'replicate' as const }];
    });
  }
}

/** Groups the log by term with a linear scan, because terms may decrease in a buggy node's log. */
function termRunsOf(log: readonly LabEntry[]): TermRun[] {
  const runs: TermRun[] = [];
  for (let index = log.length; index >= 1 && runs.length < termRunsMax; index -= 1) {
    const term = log[index - 1]?.term as Term;
    if (log[index - 2]?.term !== term) runs.unshift({ from: index as LogIndex, term });
  }
  return runs;
}
