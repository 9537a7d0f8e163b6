/**
 * The hash table for one shard of a large store (hashing/shards.ts). Unlike a `Map`, it reuses the hash that selected
 * the shard, and it needs fewer memory accesses per lookup.
 */

import type { ByteString } from '../../base/index.ts';
import { Dictionary } from '../values/dictionary.ts';
import { joinParts } from '../values/sequence.ts';
import { firstSlotOf, noSlot, probesMax, slotCountFor, slotsFrom, usedShareMax } from './slots.ts';

/** The methods common to `Map` and KeyTable. Callers pass in the key's hash (`placeHash`), which a `Map` ignores. */
export interface KeyMap<V> extends Iterable<[ByteString, V]> {
  readonly size: number;
  get(key: ByteString, hash: number): V | undefined;
  set(key: ByteString, value: V, hash: number): void;
  delete(key: ByteString, hash: number): void;
}

/**
 * Each slot of the hash table takes three array elements: hash, key and value. The hash is undefined in a slot that was
 * never used, and null in a slot whose key was deleted.
 */
const cellsPerSlot = 3;
/** The table shrinks when its load factor drops below this. */
const filledShareMin = 1 / 8;

/** A hash table with quadratic probing. It returns its keys in no particular order. */
export class KeyTable<V> implements KeyMap<V> {
  #slotCount = slotCountFor(0);
  #cells = freeCells(this.#slotCount);
  #filledCount = 0;
  #deletedCount = 0;
  /** Keys that found no slot within `probesMax` probes. A tree stays fast with any number of colliding keys. */
  #overflow: Dictionary<V> | null = null;

  get size(): number {
    return this.#filledCount + (this.#overflow?.size ?? 0);
  }

  get(key: ByteString, hash: number): V | undefined {
    const at = this.#find(key, hash);
    return this.#isFilled(at) ? (this.#cells[at + 2] as V) : this.#overflow?.get(key)?.value;
  }

  set(key: ByteString, value: V, hash: number): void {
    const at = this.#find(key, hash);
    if (this.#isFilled(at)) {
      this.#cells[at + 2] = value;
    } else if (at === noSlot || this.#overflow?.get(key)) {
      this.#overflow ??= new Dictionary();
      this.#overflow.set(key, value);
    } else {
      this.#write(at, hash, key, value);
      this.#filledCount += 1;
      if (this.#filledCount + this.#deletedCount > this.#slotCount * usedShareMax) this.#rebuild();
    }
  }

  delete(key: ByteString, hash: number): void {
    const at = this.#find(key, hash);
    if (!this.#isFilled(at)) {
      this.#overflow?.delete(key);
      return;
    }
    this.#write(at, null, null, null);
    this.#filledCount -= 1;
    this.#deletedCount += 1;
    if (this.#filledCount < this.#slotCount * filledShareMin) this.#rebuild();
  }

  /** Returns the keys that `slotsFrom` finds, and all that have no slot. */
  keysFrom(start: number, countMin: number): ByteString[] {
    const cells = this.#cells;
    const hashAt = (slot: number) => cells[slot * cellsPerSlot] as number | null | undefined;
    const keys = slotsFrom(start, countMin, this.#slotCount, hashAt).map(
      (slot) => cells[slot * cellsPerSlot + 1] as ByteString,
    );
    for (const part of this.#overflow?.parts() ?? []) for (const { key } of part) keys.push(key);
    return keys;
  }

  /** Iterates over a copy of the entries, so the table may change during iteration. */
  [Symbol.iterator](): Iterator<[ByteString, V]> {
    const cells = this.#cells;
    const pairs = joinParts(this.#overflow?.parts() ?? []).map(
      ({ key, value }): [ByteString, V] => [key, value],
    );
    for (let at = 0; at < cells.length; at += cellsPerSlot)
      if (this.#isFilled(at)) pairs.push([cells[at + 1] as ByteString, cells[at + 2] as V]);
    return pairs.values();
  }

  /** Returns the array index of the key's slot, or of a free slot for it; `noSlot` after too many collisions. */
  #find(key: ByteString, hash: number): number {
    const cells = this.#cells;
    const mask = this.#slotCount - 1;
    let slot = firstSlotOf(hash, mask);
    for (let probe = 1; probe <= probesMax; probe += 1) {
      const at = slot * cellsPerSlot;
      const found = cells[at];
      if (found === undefined) return at;
      if (found !== null && found === hash && cells[at + 1] === key) return at;
      slot = (slot + probe) & mask;
    }
    return noSlot;
  }

  #isFilled(at: number): boolean {
    return at !== noSlot && typeof this.#cells[at] === 'number';
  }

  #write(at: number, hash: number | null, key: ByteString | null, value: V | null): void {
    this.#cells[at] = hash;
    this.#cells[at + 1] = key;
    this.#cells[at + 2] = value;
  }

  /** Moves the keys to a table that is at most half full. */
  #rebuild(): void {
    const cells = this.#cells;
    this.#slotCount = slotCountFor(this.#filledCount);
    this.#cells = freeCells(this.#slotCount);
    this.#filledCount = 0;
    this.#deletedCount = 0;
    for (let at = 0; at < cells.length; at += cellsPerSlot) {
      const hash = cells[at];
      if (typeof hash === 'number') this.set(cells[at + 1] as ByteString, cells[at + 2] as V, hash);
    }
  }
}

function freeCells(slotCount: number): unknown[] {
  return new Array(slotCount * cellsPerSlot).fill(undefined);
}
