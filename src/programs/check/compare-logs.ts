/**
 * Compares the logs of nodes entry by entry, one range of indexes at a time. verify.ts compares their keys, and
 * compare-raft-statuses.ts their log positions.
 */

/** An entry as RAFT LOG shows it. */
export interface LoggedEntry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

/** A range of one node's Raft log. It lacks entries before `firstLogIndex`, which are no longer in memory. */
export interface NodeLogSlice {
  readonly node: string;
  readonly firstLogIndex: number;
  readonly entries: readonly LoggedEntry[];
}

/**
 * Compares the nodes' Raft logs, one index range at a time in ascending order. It starts at the first index that all
 * nodes have in memory, because RAFT LOG omits entries that are in a snapshot or only on disk.
 */
export class LogComparison {
  /** The first and the last compared index; null when no entry was compared. */
  range: { readonly from: number; readonly to: number } | null = null;
  #lastTerm = 0;

  /** Returns the differences in the entries `from` to `to`, both included. */
  compareRange(slices: readonly NodeLogSlice[], from: number, to: number): string[] {
    const begin = Math.max(from, ...slices.map(({ firstLogIndex }) => firstLogIndex));
    if (begin > to) return [];
    const found: string[] = [];
    for (let index = begin; index <= to; index += 1) found.push(...this.#compareAt(index, slices));
    this.range = { from: this.range?.from ?? begin, to };
    return found;
  }

  #compareAt(index: number, slices: readonly NodeLogSlice[]): string[] {
    const entries = slices.map((slice) => entryAt(slice, index));
    const first = entries.find((entry) => entry !== undefined);
    const expected = describe(first);
    const found = slices.flatMap(({ node }, at) => {
      const entry = describe(entries[at]);
      return entry === expected ? [] : [`${node}: entry ${index} is ${entry}, not ${expected}`];
    });
    if (first === undefined) return [`no node has entry ${index}`];
    if (first.term < this.#lastTerm) {
      found.push(
        `entry ${index} is of term ${first.term}, but an earlier entry is of term ${this.#lastTerm}`,
      );
    }
    this.#lastTerm = first.term;
    return found;
  }
}

function entryAt({ entries }: NodeLogSlice, index: number): LoggedEntry | undefined {
  const entry = entries[index - (entries[0]?.index ?? 0)];
  return entry?.index === index ? entry : undefined;
}

function describe(entry: LoggedEntry | undefined): string {
  return entry === undefined ? 'missing' : `"${entry.command}" of term ${entry.term}`;
}
