/**
 * Checks the log time that each node reports between entries. Log time is the cluster's clock, by
 * which keys expire. Whether they expire on time is checked in lifetimes.ts.
 */

import type {
  AppendEntries,
  Message,
  RaftState,
  RequestVoteReply,
} from '../../../../src/core/raft/index.ts';
import type { Replica } from '../../../../src/core/replica/index.ts';
import { logTimeLagMsMax } from '../../../../src/core/replica/replica-options.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';

/** The tolerance for floating-point rounding. */
const roundingMs = 0.001;

/**
 * The latest log time that a node received from the leader of `term`, and when it arrived by the
 * node's clock.
 */
interface LeaderTime {
  readonly term: number;
  readonly logTimeMs: number;
  readonly nowMs: number;
}

export class LogTimes {
  /** Each node's log time after its latest batch of inputs, or when it last adopted its leader's log time. */
  readonly #shownMs: number[] = [];
  readonly #machines: Replica['machine'][] = [];
  readonly #received: (LeaderTime | undefined)[] = [];
  /**
   * For each idle leader that was due to append a timestamp-only entry at its last timer tick, the last index of its
   * log at that tick. If the index is unchanged at the next tick, the entry is overdue.
   */
  readonly #overdue: (number | undefined)[] = [];

  afterStart({ index }: SimNode, { machine }: Replica): void {
    this.#shownMs[index] = 0;
    this.#machines[index] = machine;
    this.#received[index] = undefined;
    this.#overdue[index] = undefined;
  }

  /**
   * Checks that a node's log time never decreases, except when it adopts the time in a message or
   * snapshot from its leader.
   */
  afterTurn({ id, index }: SimNode, { logTimeMs }: Replica): void {
    const beforeMs = this.#shownMs[index] ?? 0;
    this.#shownMs[index] = logTimeMs;
    if (logTimeMs >= beforeMs) return;
    violate('log-time', `log time falls from ${beforeMs} to ${logTimeMs} at ${id}`);
  }

  /** A snapshot from the leader sets the node's log time, just as AppendEntries does. */
  afterInput({ index }: SimNode, { logTimeMs, machine, raftState }: Replica): void {
    if (machine === this.#machines[index]) return;
    this.#machines[index] = machine;
    this.#shownMs[index] = logTimeMs;
    this.#recordLeaderTime(index, machine.logTimeMs, raftState);
  }

  /**
   * Records a log time received from the leader. Returns the node's best estimate of the leader's
   * current log time.
   */
  #recordLeaderTime(
    index: number,
    logTimeMs: number,
    { currentTerm: term, nowMs }: Readonly<RaftState>,
  ): number {
    const before = this.#received[index];
    const isOld = before?.term === term && logTimeMs <= before.logTimeMs;
    const received = isOld ? before : { term, logTimeMs, nowMs };
    this.#received[index] = received;
    return received.logTimeMs + nowMs - received.nowMs;
  }

  /** A vote may set the clock of a restarted candidate back, but not behind the voter's. */
  afterVote({ index }: SimNode, { logTimeMs }: Replica, vote: RequestVoteReply): void {
    if (logTimeMs >= (vote.logTimeMs ?? Number.POSITIVE_INFINITY))
      this.#shownMs[index] = Math.min(logTimeMs, this.#shownMs[index] ?? 0);
  }

  /** Checks that a leader never sends a log time lower than one that it has already reported. */
  beforeMessage({ id, index }: SimNode, message: Message): void {
    if (message.type !== 'AppendEntries') return;
    const shownMs = this.#shownMs[index] ?? 0;
    if (message.logTimeMs >= shownMs) return;
    violate('log-time', `${id} tells log time ${message.logTimeMs}, but showed ${shownMs} before`);
  }

  /**
   * Checks that after an AppendEntries, a follower's log time is neither ahead of its leader's nor behind the time in
   * the message. It may lag only while the follower might hold entries that the leader lacks.
   */
  afterAppendEntries(
    { id, index }: SimNode,
    { logTimeMs, machine, raftState }: Replica,
    message: AppendEntries,
  ): void {
    const { currentTerm, leaderId, log, following } = raftState;
    if (message.term !== currentTerm || message.from !== leaderId) return;
    this.#shownMs[index] = logTimeMs;
    const leaderMs = this.#recordLeaderTime(index, message.logTimeMs, raftState);
    const isAhead = logTimeMs > Math.max(leaderMs + roundingMs, machine.logTimeMs);
    const isBehind = logTimeMs < message.logTimeMs && following?.matchIndex === log.lastIndex;
    if (isAhead || isBehind)
      violate('log-time', `log time at ${id} is ${logTimeMs}, but ${leaderMs} at its leader`);
  }

  /**
   * Checks that an idle leader appends a timestamp-only entry when a key is due to expire, or when keys have TTLs and
   * its last entry is too old. If such an entry is due at one timer tick, the log must have grown by the next tick.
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
