/**
 * Parts of the durable state. A node loads its state from the disk thread part by part, so that a
 * log of a gigabyte does not become a single message.
 */

import { assert } from '../../../core/base/index.js';
import {
  beforeLog,
  type DurableState,
  type Entry,
  type HardState,
  type LogBase,
  type LogIndex,
} from '../../../core/raft/index.js';
import { decodeRuns } from './encoded-run.js';

/** The durable state with only a part of the log. */
export interface LogPart {
  readonly hardState: HardState;
  readonly snapshot: LogBase;
  readonly base: LogBase;
  readonly lastIndex: LogIndex;
  /** The index at which the next part begins. */
  readonly next: LogIndex;
  /**
   * Consecutive runs of encoded entries. If two runs contain the same index, the later one wins. Entries after
   * `lastIndex` were truncated and must be ignored.
   */
  readonly runs: Uint8Array<ArrayBuffer>;
}

/**
 * Assembles the durable state by calling `read` with the start index of each part. The first part may include entries
 * at or before the log's base, which are skipped.
 */
export async function gatherParts(
  read: (from: LogIndex) => Promise<LogPart>,
): Promise<DurableState> {
  const entries: Entry[] = [];
  let from = beforeLog;
  for (;;) {
    const { hardState, snapshot, base, lastIndex, next, runs } = await read(from);
    for (const entry of decodeRuns(runs)) {
      if (entry.index > base.index) entries[entry.index - base.index - 1] = entry;
    }
    const isWhole = next > lastIndex || base.index === lastIndex;
    if (isWhole) {
      entries.length = lastIndex - base.index;
      return { hardState, snapshot, base, entries };
    }
    assert(next > from, 'a part of the log is empty', from, lastIndex);
    from = next;
  }
}
