/**
 * A ring buffer with the history of a node's recent log entries. Each record (a mark) says what happened to a range of
 * entries, such as being synced or committed, and when. One mark covers a whole batch, so recording is cheap even under
 * load. why/entry-trace.ts interprets the marks for a single entry.
 */

import type { SharedMemory } from '../../base/index.ts';

/** A node keeps the history of at least this many of its latest log entries. */
export const ledgerEntriesMin = 10_000;
/** A log entry needs up to four history records: proposed or received, synced, committed, and applied. */
const marksPerEntryMax = 4;
/** Extra ring buffer slots for records that are not per log entry, such as node starts and snapshots. */
const otherMarksMax = 1000;
const marksMax = marksPerEntryMax * ledgerEntriesMin + otherMarksMax;

const markKinds = [
  /** The node started with a log that ends at index `to`. If it had later entries before, it has lost them. */
  'began',
  /** The node stopped, crashed or was killed. */
  'ended',
  /** Log entries `from` through `to` were read from disk when the node started. */
  'recovered',
  /** This node, as leader, appended log entries `from` through `to`. The record's `nodes` are the voters. */
  'proposed',
  /** Log entries `from` through `to` arrived from the leader. */
  'received',
  /** Log entries `from` through `to` were synced to this node's disk. */
  'synced',
  /** The node learned in `term` that entries are committed. On a leader, `nodes` says which nodes store them. */
  'committed',
  'applied',
  /** Entries `from` through `to` were removed from the log without being committed. */
  'dropped',
  /** No quorum stored a range of entries in time, so their clients got the error UNCERTAIN (outcome unknown). */
  'timedOut',
  /** This node lost leadership with entries pending, so their clients got the error UNCERTAIN (outcome unknown). */
  'deposed',
  /** A snapshot of this node's own state covers everything up to `to`. */
  'compacted',
  /** The node installed a snapshot from the leader that covers everything up to `to`. */
  'installed',
] as const;
export type MarkKind = (typeof markKinds)[number];

/** True for the kinds of history record that say how entries came into the log. */
export function isArrival(kind: MarkKind): kind is 'recovered' | 'proposed' | 'received' {
  return kind === 'recovered' || kind === 'proposed' || kind === 'received';
}

export interface Mark {
  readonly kind: MarkKind;
  readonly from: number;
  readonly to: number;
  /** When the recorded event happened, in milliseconds on a clock that all threads share. */
  readonly atMs: number;
  /** The term of the recorded log entries, or 0 if unused. A `committed` record has the node's own term instead. */
  readonly term: number;
  /**
   * A bit set of nodes, in which bit 0 is n1. A `proposed` record lists the voters, and a `committed` record lists the
   * nodes that store the entries.
   */
  readonly nodes: number;
}

/** A record takes this many floats, one per field of `Mark`. `kind` is stored from 1 up, so 0 marks an empty slot. */
const columns = 6;
/** The count of records written wraps around at this value, well before it would overflow an Int32. */
const countMax = marksMax * 10_000;

export const markRingBytes = 8 + marksMax * columns * Float64Array.BYTES_PER_ELEMENT;

/** A ring buffer of events in a node's Raft log. Safe for one writer thread and any number of concurrent readers. */
export class MarkRing {
  /** The number of records added to the ring buffer. Incremented only after a record is fully written. */
  readonly #count: Int32Array;
  readonly #cells: Float64Array;

  /** `offset` is the byte at which the ring starts in `memory`. */
  constructor(memory: SharedMemory, offset: number) {
    this.#count = new Int32Array(memory, offset, 1);
    this.#cells = new Float64Array(memory, offset + 8, marksMax * columns);
  }

  add(kind: MarkKind, from: number, to: number, atMs: number, term = 0, nodes = 0): void {
    const count = Atomics.load(this.#count, 0);
    const at = (count % marksMax) * columns;
    const cells = this.#cells;
    cells[at] = 1 + markKinds.indexOf(kind);
    cells[at + 1] = from;
    cells[at + 2] = to;
    cells[at + 3] = atMs;
    cells[at + 4] = term;
    cells[at + 5] = nodes;
    Atomics.store(this.#count, 0, (count + 1) % countMax);
  }

  /** Returns the records in the ring buffer for which `isWanted` is true, oldest first. */
  read(isWanted: (kind: MarkKind, from: number, to: number) => boolean): Mark[] {
    const count = Atomics.load(this.#count, 0);
    const found: Mark[] = [];
    const ages: number[] = [];
    for (let age = 0; age < marksMax; age += 1) {
      const mark = this.#at((count + age) % marksMax, isWanted);
      if (mark) ages[found.push(mark) - 1] = age;
    }
    // Discard the oldest records if the writer overwrote them during the read, or may be overwriting them now.
    const replaced = (Atomics.load(this.#count, 0) - count + countMax) % countMax;
    return found.filter((_, at) => (ages[at] ?? 0) > replaced);
  }

  #at(place: number, isWanted: Parameters<MarkRing['read']>[0]): Mark | null {
    const cell = (column: number) => this.#cells[place * columns + column] ?? 0;
    const kind = markKinds[cell(0) - 1];
    const [from, to] = [cell(1), cell(2)];
    if (kind === undefined || !isWanted(kind, from, to)) return null;
    return { kind, from, to, atMs: cell(3), term: cell(4), nodes: cell(5) };
  }
}
