/**
 * Caches the bytes of recently encoded or decoded runs of consecutive entries. A leader thus encodes an entry once for
 * its disk and all peers, and a follower stores the bytes that it received. The format is in entries.ts.
 *
 * Storing the encoded form with every entry is slower, because the garbage collector then has to copy it.
 */

import type { ByteString } from '../../core/base/index.ts';
import type { Entry } from '../../core/raft/index.ts';

/** How many encoded batches of log entries to cache. A few are enough, because a batch is reused almost at once. */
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

  /** Caches `bytes` as the encoding of `entries.slice(from)`, which must not be empty. */
  add(entries: readonly Entry[], from: number, bytes: ByteString): RecentRun {
    const first = entries[from] as Entry;
    const run = { first, last: entries.at(-1) as Entry, count: entries.length - from, bytes };
    this.#runs[this.#next] = run;
    this.#next = (this.#next + 1) % runsMax;
    return run;
  }

  /**
   * Returns the cached encoding of consecutive entries that start at `entries[from]`. Comparing the first and last by
   * identity is enough, because logs that share an entry are equal up to that entry (dissertation 3.5).
   */
  find(entries: readonly Entry[], from: number): RecentRun | undefined {
    return this.#runs.find(
      ({ first, last, count }) => first === entries[from] && last === entries[from + count - 1],
    );
  }
}
