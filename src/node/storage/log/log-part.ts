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
   * The encoded bytes of consecutive runs. The later run counts where two hold the same index, and
   * what they hold after `lastIndex` has been removed.
   */
  readonly runs: Uint8Array<ArrayBuffer>;
}

/**
 * Reads the durable state by calling `read` for each part, with the index after the last part. The
 * first run may begin at or before the base; its entries up to the base are left out.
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
