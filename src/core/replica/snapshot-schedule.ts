/**
 * Decides when the log has grown enough for a replica to take its next snapshot (dissertation chapter 5).
 * `Raft.maySnapshot` decides whether one may begin now.
 */

import type { StateMachine } from '../kv/index.ts';
import { type Entry, entryBytes, type RaftState } from '../raft/index.ts';
import type { ReplicaOptions } from './replica-options.ts';

/**
 * A long log triggers a snapshot only if it has at least this many entries per stored key, and per byte of state beyond
 * `smallStateBytesMax`. Otherwise a large store would be rewritten after relatively few writes.
 */
const logEntriesPerKeyMin = 1 / 2;
const logEntriesPerByteMin = 1 / 512;
const smallStateBytesMax = 1024 * 1024;

/** At shutdown, a snapshot is taken if the log has reached this fraction of the size that normally triggers one. */
const stopShare = 1 / 64;

/** An idle node takes a snapshot once its log reaches this fraction of the size that normally triggers one. */
const idleShare = 1 / 16;
/** A node counts as idle while its log grows by less than this fraction of the size that triggers a snapshot. */
const idleGrowthShareMax = 1 / 1024;
/** How long log growth must stay low for a node to count as idle, in maximum election timeouts. */
const idleTimeouts = 5;

/** The pause after a snapshot that the disk has dropped, in maximum election timeouts. */
const retryTimeouts = 5;

export class SnapshotSchedule {
  /** `isDue` stays false until this time. Only this class may change it. */
  nextCheckMs = Number.NEGATIVE_INFINITY;
  readonly #options: ReplicaOptions;
  readonly #idleAfterMs: number;
  /** The size of the entries that were applied since the last snapshot began. */
  #appliedBytes = 0;
  /** The size of the entries that the latest snapshot added to the one before it. */
  #coveredBytes = 0;
  /** The start of the current period of low log growth, and `#appliedBytes` at that time. */
  #idleSinceMs = 0;
  #idleFromBytes = 0;
  #postponedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(options: ReplicaOptions) {
    this.#options = options;
    this.#idleAfterMs = idleTimeouts * options.electionTimeoutMsMax;
  }

  applied(entry: Entry): void {
    this.#appliedBytes += entryBytes(entry);
    this.nextCheckMs = Number.NEGATIVE_INFINITY;
  }

  /** Resets the count of log growth. Must be called when a snapshot begins, and when one has been installed. */
  restart(): void {
    this.#coveredBytes = this.#appliedBytes;
    this.#appliedBytes = 0;
    this.#idleFromBytes = 0;
    this.nextCheckMs = Number.NEGATIVE_INFINITY;
  }

  /** Must be called when the disk has dropped a snapshot. What that covered counts as log growth again. */
  postpone({ nowMs }: Readonly<RaftState>): void {
    this.#appliedBytes += this.#coveredBytes;
    this.nextCheckMs = Number.NEGATIVE_INFINITY;
    this.#postponedUntilMs = nowMs + retryTimeouts * this.#options.electionTimeoutMsMax;
  }

  isPostponed({ nowMs }: Readonly<RaftState>): boolean {
    return nowMs < this.#postponedUntilMs;
  }

  /**
   * A snapshot is due when the log is as large as the state, so that snapshots cost no more I/O than the log did. It is
   * due earlier once a burst of writes has ended, to keep the next restart short.
   */
  isDue(
    { lastApplied, snapshot, nowMs }: Readonly<RaftState>,
    { keyspace }: StateMachine,
  ): boolean {
    const bytesMin = this.#bytesMin(keyspace.usedBytes);
    const isIdle = this.#isIdle(nowMs, bytesMin * idleGrowthShareMax);
    // Unless the log grows, the answer changes only when the node becomes idle. The margin allows for rounding.
    this.nextCheckMs = isIdle
      ? Number.POSITIVE_INFINITY
      : this.#idleSinceMs + this.#idleAfterMs - 1;
    if (this.#appliedBytes >= (isIdle ? bytesMin * idleShare : bytesMin)) return true;
    const entries = lastApplied - snapshot.index;
    const { snapshotLogEntriesMin, snapshotLogEntriesPerKey = 0 } = this.#options;
    return (
      entries >= snapshotLogEntriesMin &&
      entries >= Math.min(keyspace.size, snapshotLogEntriesMin) * snapshotLogEntriesPerKey &&
      entries >= keyspace.size * logEntriesPerKeyMin &&
      entries >= (keyspace.usedBytes - smallStateBytesMax) * logEntriesPerByteMin
    );
  }

  /** True if shutdown should wait for a snapshot: this node has begun one, or log replay would take longer. */
  isDueAtStop({ staging }: Readonly<RaftState>, { keyspace }: StateMachine): boolean {
    if (staging) return staging.leaderId === null;
    return this.#appliedBytes >= this.#bytesMin(keyspace.usedBytes) * stopShare;
  }

  #bytesMin(stateBytes: number): number {
    return Math.max(this.#options.snapshotLogBytesMin, stateBytes);
  }

  #isIdle(nowMs: number, growthMax: number): boolean {
    if (this.#appliedBytes - this.#idleFromBytes > growthMax) {
      this.#idleFromBytes = this.#appliedBytes;
      this.#idleSinceMs = nowMs;
    }
    return nowMs - this.#idleSinceMs >= this.#idleAfterMs;
  }
}
