/**
 * A ring buffer of marks, the records of a node's ledger. A mark says what happened to a range of log entries, and
 * when. One mark covers a whole batch, so recording is cheap even under load. why/entry-trace.ts interprets the marks
 * for a single entry.
 */

import type { SharedMemory } from '../../base/index.js';

/** A node keeps the history of at least this many of its latest log entries. */
export const ledgerEntriesMin = 10_000;
/** A log entry needs up to four history records: proposed or received, synced, committed, and applied. */
const marksPerEntryMax = 4;
/** Extra ring buffer slots for records that are not per log entry, such as node starts and snapshots. */
const otherMarksMax = 1000;
const marksMax = marksPerEntryMax * ledgerEntriesMin + otherMarksMax;

const markKinds = [
  /** The node started with a log that ends at `to`, so any later entry was lost. */
  'began',
  /** The node stopped, crashed or was killed. */
  'ended',
  /** The entries were read from disk when the node started. */
  'recovered',
  /** This node appended the entries as leader. `nodes` are the voters. */
  'proposed',
  /** The entries arrived from the leader. */
  'received',
  /** The entries were synced to this node's disk. */
  'synced',
  /** The node learned in `term` that the entries are committed. On the leader, `nodes` are the nodes storing them. */
  'committed',
  'applied',
  /** The entries were removed from the log without being committed. */
  'dropped',
  /** The entries' clients got UNCERTAIN because no quorum answered in time. */
  'timedOut',
  /** The entries' clients got UNCERTAIN because this node lost its leadership. */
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
  /** In milliseconds, on a clock that all threads share. */
  readonly atMs: number;
  /** The entries' term or, for `committed`, the node's term. 0 for kinds that need none, such as `synced`. */
  readonly term: number;
  /** A bit set of nodes; the lowest bit is n1. */
  readonly nodes: number;
}

/** The numbers stored per record, one for each field of `Mark`. `kind` counts from 1, so 0 means an empty slot. */
const columns = 6;
/** The count of records written wraps around at this value, well before it would overflow an Int32. */
const countMax = marksMax * 10_000;

export const markRingBytes = 8 + marksMax * columns * Float64Array.BYTES_PER_ELEMENT;

/** Safe for one writer thread and any number of concurrent readers. */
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
