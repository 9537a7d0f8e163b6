/**
 * The in-memory Raft log (Figure 3.1), from its compaction point ("base") on, and the configurations in it. It does not
 * track commits or the disk, so callers modify it through log-changes.ts and snapshots/snapshot.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, assertPresent } from '../base/index.ts';
import { decodeConfiguration } from './configuration.ts';
import {
  type Configuration,
  type Entry,
  entryBytes,
  type LogBase,
  type LogIndex,
  predecessor,
  successor,
  type Term,
} from './types.ts';

/**
 * Invariants: the first entry follows the base (the last compacted entry), indexes are contiguous, and terms never
 * decrease, starting from the base's term. Only this class maps log indexes to array positions.
 *
 * Methods throw LETO_ASSERTION when a change would break an invariant, or a range is outside the log.
 */
export class RaftLog {
  // These are read many times in each turn, so they are fields and not getters. Only this class may change them.
  base: LogBase;
  lastIndex: LogIndex;
  lastTerm: Term;
  /** The current configuration: the latest one, committed or not (4.1). */
  configuration: Configuration;
  /** The log index of the entry that holds the current membership configuration. */
  configurationIndex: LogIndex;

  #entries: Entry[] = [];
  /** The configurations among the entries, oldest first. */
  #configurations: { readonly index: LogIndex; readonly configuration: Configuration }[] = [];
  /** Prefix sums of the entry sizes, starting from `#baseBytes`, so that byte limits never need to scan the log. */
  #ends: number[] = [];
  #baseBytes = 0;

  constructor(base: LogBase, entries: readonly Entry[]) {
    this.base = base;
    this.lastIndex = base.index;
    this.lastTerm = base.term;
    this.configuration = base.configuration;
    this.configurationIndex = base.index;
    for (const entry of entries) this.append(entry);
  }

  get firstIndex(): LogIndex {
    return successor(this.base.index);
  }

  /** The previous membership configuration. Null once the entry with the current configuration has been compacted. */
  get previousConfiguration(): Configuration | null {
    if (this.#configurations.length === 0) return null;
    return this.#configurations.at(-2)?.configuration ?? this.base.configuration;
  }

  /** The size of all entries, as `entryBytes` counts it. */
  get bytes(): number {
    return this.#endBytes(this.#entries.length) - this.#baseBytes;
  }

  /** The size of the entries after `index`, which must not be below the last compacted index. */
  bytesAfter(index: LogIndex): number {
    return this.#endBytes(this.#entries.length) - this.#endBytes(index - this.base.index);
  }

  entryAt(index: LogIndex): Entry | undefined {
    return index > this.base.index ? this.#entries[index - this.base.index - 1] : undefined;
  }

  /** Returns the term at `index`, the base included, or undefined outside the log. */
  termAt(index: LogIndex): Term | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  /** The consistency check of AppendEntries (3.5): equal index and term mean equal prefixes. */
  matches(index: LogIndex, term: Term): boolean {
    return this.termAt(index) === term;
  }

  /** The election restriction (3.6.1): true when the candidate's log is at least as up to date. */
  isCandidateUpToDate(lastLogIndex: LogIndex, lastLogTerm: Term): boolean {
    if (lastLogTerm !== this.lastTerm) return lastLogTerm > this.lastTerm;
    return lastLogIndex >= this.lastIndex;
  }

  append(entry: Entry): void {
    assert(entry.index === successor(this.lastIndex), 'a gap in the log', entry.index);
    assert(entry.term >= this.lastTerm, 'terms fall in the log', entry.index, entry.term);
    this.#ends.push(this.#endBytes(this.#entries.length) + entryBytes(entry));
    this.#entries.push(entry);
    this.lastIndex = entry.index;
    this.lastTerm = entry.term;
    if (entry.kind !== 'configuration') return;
    this.configuration = decodeConfiguration(entry.data);
    this.configurationIndex = entry.index;
    this.#configurations.push({ index: entry.index, configuration: this.configuration });
  }

  /** Removes and returns the entry at `index` and all entries after it. */
  truncateFrom(index: LogIndex): Entry[] {
    assert(index > this.base.index, 'a truncation begins below the log', index);
    const count = Math.min(index - this.base.index - 1, this.#entries.length);
    this.#ends.length = count;
    this.#configurations = this.#configurations.filter((held) => held.index < index);
    const removed = this.#entries.splice(count);
    this.#entriesRemoved();
    return removed;
  }

  /** Brings the public fields up to date, after entries have been removed. */
  #entriesRemoved(): void {
    const latest = this.#configurations.at(-1) ?? this.base;
    this.lastIndex = (this.base.index + this.#entries.length) as LogIndex;
    this.lastTerm = this.#entries.at(-1)?.term ?? this.base.term;
    this.configuration = latest.configuration;
    this.configurationIndex = latest.index;
  }

  /** @internal Returns the configuration that was in force when the log ended at `index`. */
  configurationAt(index: LogIndex): Configuration {
    if (index >= this.configurationIndex) return this.configuration;
    const latest = this.#configurations.findLast((held) => held.index <= index) ?? this.base;
    return latest.configuration;
  }

  /** Returns the index, term and configuration that the log would start from if it were compacted up to `index`. */
  baseAt(index: LogIndex): LogBase {
    const term = assertPresent(this.termAt(index), 'a base is requested outside the log');
    return { index, term, configuration: this.configurationAt(index) };
  }

  /** Removes the entries up to `base`, which a snapshot covers (5.1). */
  compactTo(base: LogBase): void {
    const isInside = base.index >= this.base.index && this.matches(base.index, base.term);
    assert(isInside, 'a compaction ends outside the log', base.index, base.term);
    const count = base.index - this.base.index;
    this.#baseBytes = this.#endBytes(count);
    this.#entries = this.#entries.slice(count);
    this.#ends = this.#ends.slice(count);
    this.#configurations = this.#configurations.filter(({ index }) => index > base.index);
    this.base = base;
    this.#entriesRemoved();
  }

  /** Removes and returns all entries: a snapshot replaces them (5.1). */
  replaceWith(base: LogBase): Entry[] {
    const removed = this.#entries;
    this.base = base;
    this.#entries = [];
    this.#ends = [];
    this.#configurations = [];
    this.#entriesRemoved();
    return removed;
  }

  /** Returns the index to compact to in order to keep at most `bytesMax` bytes of the entries up to `index`. */
  trailingBaseIndex(index: LogIndex, bytesMax: number): LogIndex {
    const from = this.#endBytes(index - this.base.index) - bytesMax;
    if (this.#baseBytes >= from) return this.base.index;
    return successor((this.base.index + this.#countWhile((bytes) => bytes < from)) as LogIndex);
  }

  /** Returns entries in [from, to]: as many as `bytesMax` allows, but at least one, if any. */
  slice(from: LogIndex, to: LogIndex, bytesMax: number): Entry[] {
    const start = from - this.base.index - 1;
    assert(start >= 0, 'a slice begins below the log', from);
    const wanted = Math.min(to, this.lastIndex) - this.base.index;
    if (wanted <= start) return [];
    const end = this.#endBytes(start) + bytesMax;
    const fitting =
      this.#endBytes(wanted) <= end ? wanted : this.#countWhile((bytes) => bytes <= end);
    return this.#entries.slice(start, Math.max(start + 1, fitting));
  }

  /** Returns the cumulative byte offset after the first `count` entries. */
  #endBytes(count: number): number {
    return count === 0 ? this.#baseBytes : (this.#ends[count - 1] as number);
  }

  /** Counts the leading entries whose end offset satisfies `holds`, by binary search. `holds` must be monotonic. */
  #countWhile(holds: (endBytes: number) => boolean): number {
    let [low, high] = [0, this.#ends.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (holds(this.#ends[middle] as number)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the first index of the run of entries that ends at `index` and shares its term. */
  firstIndexOfTermAt(index: LogIndex): LogIndex {
    const term = this.termAt(index);
    let [low, first] = [this.firstIndex, index];
    while (low < first) {
      const middle = Math.floor((low + first) / 2) as LogIndex;
      if (this.termAt(middle) === term) first = middle;
      else low = successor(middle);
    }
    return first;
  }

  /** Returns the last index at or below `from` whose term is no higher than `term`. */
  lastIndexWithTermAtMost(term: Term, from: LogIndex): LogIndex {
    let index = from;
    while (index > this.base.index && (this.termAt(index) as Term) > term) {
      index = predecessor(index);
    }
    return index;
  }
}
