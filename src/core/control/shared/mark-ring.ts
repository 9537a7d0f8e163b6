/**
 * The marks of a ledger: each says what happened to a range of entries, and when. One mark does for all
 * entries that share their fate, so a mark costs a busy node next to nothing. The newest replace the
 * oldest. What the marks mean for one entry is in entry-trace.ts.
 */

import type { SharedMemory } from '../../base/index.js';

/** At least so many of the latest entries are known. */
export const ledgerEntriesMin = 10_000;
/** An entry is proposed or received, synced, committed and applied. */
const marksPerEntryMax = 4;
/** Room for marks that no entry makes, such as those of starts and snapshots. */
const otherMarksMax = 1000;
const marksMax = marksPerEntryMax * ledgerEntriesMin + otherMarksMax;

const markKinds = [
  /** A life of the node began with a log that ends at `to`: it has lost any later entry. */
  'began',
  /** A life has ended, on purpose or not. */
  'ended',
  /** The entries were in the log when a life began. */
  'recovered',
  /** This node was the leader and appended them. `nodes` are the voters. */
  'proposed',
  /** They came from the leader. */
  'received',
  /** They are on this node's disk. */
  'synced',
  /**
   * This node knows, in `term`, that they are committed. On the leader `nodes` are those that held
   * them.
   */
  'committed',
  'applied',
  /** They left the log without being committed. */
  'dropped',
  /** Their clients were told that the write may or may not happen: no quorum answered in time. */
  'timedOut',
  /** Their clients were told the same, since this node led no more. */
  'deposed',
  /** A snapshot of this node's own state covers everything up to `to`. */
  'compacted',
  /** A snapshot of the leader's state does. It has replaced this node's state. */
  'installed',
] as const;
export type MarkKind = (typeof markKinds)[number];

/** True for marks that say how entries came into the log. */
export function isArrival(kind: MarkKind): kind is 'recovered' | 'proposed' | 'received' {
  return kind === 'recovered' || kind === 'proposed' || kind === 'received';
}

export interface Mark {
  readonly kind: MarkKind;
  readonly from: number;
  readonly to: number;
  /** In milliseconds, on a clock that all threads share. */
  readonly atMs: number;
  /** The term of the entries; 0 where the kind needs none. */
  readonly term: number;
  /** Nodes as bits, of which the lowest is n1. */
  readonly nodes: number;
}

/** A mark has its kind, counted from 1, and the numbers of `Mark`. An empty place has kind 0. */
const columns = 6;
/** The count of marks starts again here, far below the limit of an Int32. */
const countMax = marksMax * 10_000;

/** The size of the memory that a ring needs. */
export const markRingBytes = 8 + marksMax * columns * Float64Array.BYTES_PER_ELEMENT;

/** One thread writes at a time. Others may read meanwhile. */
export class MarkRing {
  /** How many marks were made. It rises once a mark is complete. */
  readonly #count: Int32Array;
  readonly #cells: Float64Array;

  /** `offset` is where its part of the memory begins. */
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

  /** Returns the marks for which `isWanted` is true, the oldest first. */
  read(isWanted: (kind: MarkKind, from: number, to: number) => boolean): Mark[] {
    const count = Atomics.load(this.#count, 0);
    const found: Mark[] = [];
    const ages: number[] = [];
    for (let age = 0; age < marksMax; age += 1) {
      const mark = this.#at((count + age) % marksMax, isWanted);
      if (mark) ages[found.push(mark) - 1] = age;
    }
    // The writer may have replaced the oldest marks meanwhile, and be in the middle of the next one.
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
