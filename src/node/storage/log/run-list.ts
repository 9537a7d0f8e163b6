/** An in-memory index of where each batch of log entries is on disk. Tracks truncation and compaction; does no I/O. */

import { assert } from '../../../core/base/index.ts';
import { beforeLog, type LogIndex } from '../../../core/raft/index.ts';

/** The disk location of a batch of log entries. Truncating the log lowers `lastIndex` but leaves the bytes. */
export interface Run {
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /** The number of the segment file that holds these entries. */
  readonly segment: number;
  readonly position: number;
  readonly length: number;
  readonly checksum: number;
}

/** The disk locations of the log's runs (groups of entries encoded together), in index order. */
export class RunList {
  #runs: Run[] = [];

  get count(): number {
    return this.#runs.length;
  }

  get first(): Run | undefined {
    return this.#runs[0];
  }

  get lastIndex(): LogIndex | undefined {
    return this.#runs.at(-1)?.lastIndex;
  }

  /** Yields the disk location of each batch of entries from log index `from` on. 0 means the whole log. */
  *runsFrom(from: LogIndex): Generator<Run> {
    const isFrom = ({ firstIndex }: Run) => firstIndex === from;
    const position = from === beforeLog ? 0 : this.#runs.findIndex(isFrom);
    assert(position >= 0, 'no run begins at this index', from);
    for (let at = position; at < this.#runs.length; at += 1) yield this.#runs[at] as Run;
  }

  /** Appends a group of entries, which replaces all existing entries from its first index on. */
  add(run: Run): void {
    for (let last = this.#runs.at(-1); last; last = this.#runs.at(-1)) {
      if (last.lastIndex < run.firstIndex) break;
      this.#runs.pop();
      if (last.firstIndex >= run.firstIndex) continue;
      this.#runs.push({ ...last, lastIndex: (run.firstIndex - 1) as LogIndex });
    }
    this.#runs.push(run);
  }

  /** Removes the groups of entries that end at or before `index`. */
  removeUpTo(index: LogIndex): void {
    const kept = this.#runs.findIndex(({ lastIndex }) => lastIndex > index);
    this.#runs.splice(0, kept === -1 ? this.#runs.length : kept);
  }

  clear(): void {
    this.#runs = [];
  }
}
