/**
 * Checks the log time that each node shows between the entries. Whether keys live as long as they
 * should by the time of the world is checked in lifetimes.ts.
 */

import type { AppendEntries, Message, RaftState } from '../../../../src/core/raft/index.js';
import type { Replica } from '../../../../src/core/replica/index.js';
import { logTimeLagMsMax } from '../../../../src/core/replica/replica-options.js';
import type { SimNode } from '../node.js';
import { violate } from '../violation.js';

/** The error of a sum of fractions. */
const roundingMs = 0.001;

/** The latest log time that the leader of `term` has told a node, and when, by the clock of that node. */
interface Told {
  readonly term: number;
  readonly logTimeMs: number;
  readonly nowMs: number;
}

export class LogTimes {
  /** What each node showed at the end of its latest turn, or when it last followed its leader. */
  readonly #shownMs: number[] = [];
  readonly #machines: Replica['machine'][] = [];
  readonly #told: (Told | undefined)[] = [];
  /** The last index after a leader's last tick, if the log was idle and a time entry was due. */
  readonly #overdue: (number | undefined)[] = [];

  afterStart({ index }: SimNode, { machine }: Replica): void {
    this.#shownMs[index] = 0;
    this.#machines[index] = machine;
    this.#told[index] = undefined;
    this.#overdue[index] = undefined;
  }

  /** Checks that log time never falls, whoever leads, unless the node follows a message or a snapshot of its leader. */
  afterTurn({ id, index }: SimNode, { logTimeMs }: Replica): void {
    const beforeMs = this.#shownMs[index] ?? 0;
    this.#shownMs[index] = logTimeMs;
    if (logTimeMs >= beforeMs) return;
    violate('log-time', `log time falls from ${beforeMs} to ${logTimeMs} at ${id}`);
  }

  /** A snapshot that a leader has sent tells the time as a message does. */
  afterInput({ index }: SimNode, { logTimeMs, machine, raftState }: Replica): void {
    if (machine === this.#machines[index]) return;
    this.#machines[index] = machine;
    this.#shownMs[index] = logTimeMs;
    this.#recordTold(index, machine.logTimeMs, raftState);
  }

  /** Returns the log time of the leader by now, as far as the node can know it. */
  #recordTold(
    index: number,
    logTimeMs: number,
    { currentTerm: term, nowMs }: Readonly<RaftState>,
  ): number {
    const before = this.#told[index];
    const isOld = before?.term === term && logTimeMs <= before.logTimeMs;
    const told = isOld ? before : { term, logTimeMs, nowMs };
    this.#told[index] = told;
    return told.logTimeMs + nowMs - told.nowMs;
  }

  /** Checks that a leader tells its followers the log time that it shows. */
  beforeMessage({ id, index }: SimNode, message: Message): void {
    if (message.type !== 'AppendEntries') return;
    const shownMs = this.#shownMs[index] ?? 0;
    if (message.logTimeMs >= shownMs) return;
    violate('log-time', `${id} tells log time ${message.logTimeMs}, but showed ${shownMs} before`);
  }

  /**
   * Checks that a follower keeps no lead over its leader, and is not behind what it was told. Only one that may have
   * entries which the leader lacks stays behind.
   */
  afterAppendEntries(
    { id, index }: SimNode,
    { logTimeMs, machine, raftState }: Replica,
    message: AppendEntries,
  ): void {
    const { currentTerm, leaderId, log, following } = raftState;
    if (message.term !== currentTerm || message.from !== leaderId) return;
    this.#shownMs[index] = logTimeMs;
    const leaderMs = this.#recordTold(index, message.logTimeMs, raftState);
    const isAhead = logTimeMs > Math.max(leaderMs + roundingMs, machine.logTimeMs);
    const isBehind = logTimeMs < message.logTimeMs && following?.matchIndex === log.lastIndex;
    if (isAhead || isBehind)
      violate('log-time', `log time at ${id} is ${logTimeMs}, but ${leaderMs} at its leader`);
  }

  /**
   * Checks that an idle leader logs the time when a key is due, and before its last entry is too old.
   * What is due after a tick must be logged by the next one, unless something else was logged.
   */
  afterTick({ id, index }: SimNode, { machine, logTimeMs, raftState }: Replica): void {
    const dueMs = isIdleLeader(raftState) ? machine.keyspace.nextDeadlineMs : null;
    const isOld = logTimeMs >= machine.logTimeMs + logTimeLagMsMax;
    const isDue = dueMs !== null && (isOld || dueMs <= logTimeMs);
    const { lastIndex } = raftState.log;
    if (isDue && this.#overdue[index] === lastIndex) {
      violate(
        'log-time',
        `${id} shows ${logTimeMs}, but its last entry is of ${machine.logTimeMs}`,
      );
    }
    this.#overdue[index] = isDue ? lastIndex : undefined;
  }
}

function isIdleLeader({ leadership, log, lastApplied }: Readonly<RaftState>): boolean {
  return leadership !== null && !leadership.transfer && lastApplied === log.lastIndex;
}
