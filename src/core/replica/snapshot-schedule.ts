/**
 * Decides when a replica writes its next snapshot (chapter 5). Raft decides whether one may begin now.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { StateMachine } from '../kv/index.js';
import { type Entry, entryBytes, type RaftState } from '../raft/index.js';
import type { ReplicaOptions } from './replica-options.js';

/**
 * The number of entries makes a snapshot due only when there are this many for each key, and for each byte of the
 * state beyond a small size. Otherwise a large store would be written again and again for few writes.
 */
const logEntriesPerKeyMin = 1 / 2;
const logEntriesPerByteMin = 1 / 512;
const smallStateBytesMax = 1024 * 1024;

/** A stop takes a snapshot when the log has this share of the size that it needs otherwise. */
const stopShare = 1 / 64;

/** In a calm time a snapshot is due when the log has this share of the size that it needs otherwise. */
const calmShare = 1 / 16;
/** The time is calm when the log has grown by less than this share of that size ... */
const calmGrowthShareMax = 1 / 1024;
/** ... for so many of the longest election timeouts. */
const calmTimeouts = 5;

/** Counts what the next start of the node would have to apply again. */
export class SnapshotSchedule {
  readonly #options: ReplicaOptions;
  /** The size of the entries that were applied since the last snapshot began. */
  #appliedBytes = 0;
  /** When the log began to grow slowly, and `#appliedBytes` at that time. */
  #calmSinceMs = 0;
  #calmFromBytes = 0;

  constructor(options: ReplicaOptions) {
    this.#options = options;
  }

  applied(entry: Entry): void {
    this.#appliedBytes += entryBytes(entry);
  }

  /** Must be called when a snapshot begins, and when one has been installed. */
  restart(): void {
    this.#appliedBytes = 0;
    this.#calmFromBytes = 0;
  }

  /**
   * A snapshot is due when the log is as large as the state, since writing it costs as much then as the log
   * did. After many writes it is due earlier, as soon as they end, so that the next start is short.
   */
  isDue(
    { lastApplied, snapshot, nowMs }: Readonly<RaftState>,
    { keyspace }: StateMachine,
  ): boolean {
    const bytesMin = this.#bytesMin(keyspace.usedBytes);
    const isCalm = this.#isCalm(nowMs, bytesMin * calmGrowthShareMax);
    if (this.#appliedBytes >= (isCalm ? bytesMin * calmShare : bytesMin)) return true;
    const entries = lastApplied - snapshot.index;
    return (
      entries >= this.#options.snapshotLogEntriesMin &&
      entries >= keyspace.size * logEntriesPerKeyMin &&
      entries >= (keyspace.usedBytes - smallStateBytesMax) * logEntriesPerByteMin
    );
  }

  /** True when a snapshot is being written, or the next start would apply entries for longer than one takes. */
  isDueAtStop({ staging }: Readonly<RaftState>, { keyspace }: StateMachine): boolean {
    if (staging) return staging.leaderId === null;
    return this.#appliedBytes >= this.#bytesMin(keyspace.usedBytes) * stopShare;
  }

  #bytesMin(stateBytes: number): number {
    return Math.max(this.#options.snapshotLogBytesMin, stateBytes);
  }

  #isCalm(nowMs: number, growthMax: number): boolean {
    if (this.#appliedBytes - this.#calmFromBytes > growthMax) {
      this.#calmFromBytes = this.#appliedBytes;
      this.#calmSinceMs = nowMs;
    }
    return nowMs - this.#calmSinceMs >= calmTimeouts * this.#options.electionTimeoutMsMax;
  }
}
