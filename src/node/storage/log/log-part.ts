/**
 * Parts of the durable state. A node loads its state from the disk thread part by part, so that a
 * log of a gigabyte does not become a single message.
 */

import { assert } from '../../../core/base/index.ts';
import {
  beforeLog,
  type DurableState,
  type Entry,
  type HardState,
  type LogBase,
  type LogIndex,
} from '../../../core/raft/index.ts';
import { decodeRuns } from './encoded-run.ts';

/** One piece of the log as it is loaded at startup, along with the rest of Raft's persistent state. */
export interface LogPart {
  readonly hardState: HardState;
  readonly snapshot: LogBase;
  readonly base: LogBase;
  readonly lastIndex: LogIndex;
  /** The log index from which to continue loading. */
  readonly next: LogIndex;
  /**
   * Groups of encoded log entries, back to back. If an index occurs twice, the later entry wins. Entries after
   * `lastIndex` were truncated and must be ignored.
   */
  readonly runs: Uint8Array<ArrayBuffer>;
}

/**
 * Loads Raft's persistent state, fetching the log piece by piece: `read(from)` returns the piece at index `from`. The
 * first piece may include entries that are already compacted, which are skipped.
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
