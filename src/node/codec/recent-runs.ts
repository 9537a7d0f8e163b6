/**
 * Remembers the bytes of the entries that were encoded or decoded last. So a leader encodes an entry once for its
 * disk and all peers, and a follower writes to its disk the bytes that it received. The format is in entries.ts.
 */

import type { ByteString } from '../../core/base/index.js';
import type { Entry } from '../../core/raft/index.js';

/** The disk asks for a run within a few turns. What is kept for longer only burdens the garbage collector. */
const runsMax = 8;

interface RecentRun {
  readonly first: Entry;
  readonly last: Entry;
  readonly count: number;
  readonly bytes: ByteString;
}

export class RecentRuns {
  readonly #runs: RecentRun[] = [];
  #next = 0;

  /** Remembers that `bytes` are the entries from position `from` on, of which there is at least one. */
  add(entries: readonly Entry[], from: number, bytes: ByteString): RecentRun {
    const first = entries[from] as Entry;
    const run = { first, last: entries.at(-1) as Entry, count: entries.length - from, bytes };
    this.#runs[this.#next] = run;
    this.#next = (this.#next + 1) % runsMax;
    return run;
  }

  /**
   * Returns a run that the entries hold from position `from` on. Its ends are the very same objects, and logs that
   * share an entry are equal up to it (dissertation 3.5).
   */
  find(entries: readonly Entry[], from: number): RecentRun | undefined {
    return this.#runs.find(
      ({ first, last, count }) => first === entries[from] && last === entries[from + count - 1],
    );
  }
}
