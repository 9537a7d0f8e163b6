/**
 * Compact storage for a shard's short keys with short string values and no expiry. They are packed into a byte array
 * outside V8's heap, so even millions of them cost the garbage collector nothing. All other keys are in key-table.ts.
 *
 * The drawback is that every read must copy the value out. Small databases are not packed, because the copying would
 * only slow them down. Long values are not packed, because the copies made for reads would not count against the limits
 * on client memory.
 */

import {
  assert,
  type ByteArray,
  type ByteString,
  copyInto,
  newByteArray,
} from '../../base/index.ts';
import { digestOfBytes } from '../hashing/digest.ts';
import { placeHash, shardOf } from '../hashing/shards.ts';
import {
  copyRecord,
  hasKeyAt,
  keysAt,
  keysOfRecords,
  recordBytesAt,
  recordBytesFor,
  valueAt,
  writeRecord,
  writeValue,
} from './packed-records.ts';
import { firstSlotOf, noSlot, probesMax, slotCountFor, slotsFrom, usedShareMax } from './slots.ts';

/** A hash table slot takes two array elements: the byte position of a key-value record, and the key's hash. */
const cellsPerSlot = 2;
/** Special record positions that mark empty hash table slots. No record starts at 0, so a zeroed table is all free. */
const free = 0;
const deleted = -1;
const firstPosition = 1;

/** A reallocated byte array is this many times as large as the keys and values that it must hold. */
const growth = 1.5;
const bytesMin = 512;
/** The table is compacted when live records fill less than this fraction of its byte array. */
const filledShareMin = 1 / 4;
/** The maximum total size of a table's records, so that a rebuild never blocks the event loop for long. */
const recordBytesMax = 8 * 1024 * 1024;

/** A point-in-time view of the records, for a snapshot. They do not change until `thaw` is called. */
export interface FrozenKeys {
  readonly bytes: ByteArray;
  /** Returns the byte positions of the records, in ascending order. */
  positions(): number[];
}

/** A hash table (quadratic probing) of key-value records in one byte array. Callers pass each key's `placeHash`. */
export class PackedKeys {
  #bytes = newByteArray(0);
  #cells = new Int32Array(0);
  #end = firstPosition;
  #size = 0;
  #deletedCount = 0;
  #recordBytes = 0;
  /** The most hash table slots that a lookup probes. Raised when a rehash needs more probes to place a key. */
  #probesMax = probesMax;
  /** Records before this position belong to a snapshot in progress, and must not be overwritten. */
  #frozenEnd = 0;
  /** The byte positions of key-value records that were removed during a snapshot, which must still include them. */
  #removed: number[] = [];

  get size(): number {
    return this.#size;
  }

  get(key: ByteString, hash: number): ByteString | undefined {
    const at = this.#find(key, hash);
    return at === noSlot ? undefined : valueAt(this.#bytes, this.#cells[at] as number);
  }

  /** Overwrites a value and returns its old digest. Null if it is absent, of another length, or in use by a snapshot. */
  maybeOverwrite(key: ByteString, value: ByteString, hash: number): number | null {
    const at = this.#find(key, hash);
    if (at === noSlot) return null;
    const position = this.#cells[at] as number;
    const fits = recordBytesAt(this.#bytes, position) === recordBytesFor(key, value);
    if (!fits || position < this.#frozenEnd) return null;
    const before = digestOfBytes(this.#bytes, position + recordBytesFor(key, ''), value.length);
    writeValue(this.#bytes, position, value);
    return before;
  }

  /** Adds a key, which must be absent. Returns false if the table is full or there are too many hash collisions. */
  maybeAdd(key: ByteString, value: ByteString, hash: number): boolean {
    const length = recordBytesFor(key, value);
    if (this.#recordBytes + length > recordBytesMax) return false;
    const usedMax = (this.#cells.length / cellsPerSlot) * usedShareMax;
    const isFull = this.#size + this.#deletedCount >= usedMax;
    if (isFull || this.#end + length > this.#bytes.length) this.#rebuild(length, 1);
    if (this.#fillSlot(this.#end, hash, probesMax) === noSlot) return false;
    writeRecord(this.#bytes, this.#end, key, value);
    this.#count(length);
    return true;
  }

  /**
   * Bulk-loads snapshot records into an empty table, several times faster than `maybeAdd`. Returns their count.
   * @throws {LetoError} LETO_ASSERTION when a record is malformed, duplicated or does not belong to `shard`
   */
  restore(shard: number, records: ByteString): number {
    assert(this.#end === firstPosition, 'records are restored to a table that is in use');
    const keys = keysOfRecords(records);
    this.#rebuild(records.length, keys.length);
    copyInto(this.#bytes, firstPosition, records);
    for (const key of keys) {
      const hash = placeHash(key);
      assert(shardOf(hash) === shard && this.#find(key, hash) === noSlot, 'a key is misplaced');
      this.#fillAnySlot(this.#end, hash);
      this.#count(recordBytesAt(this.#bytes, this.#end));
    }
    return keys.length;
  }

  /** Removes a key, and returns its value. */
  take(key: ByteString, hash: number): ByteString | undefined {
    const at = this.#find(key, hash);
    if (at === noSlot) return undefined;
    const position = this.#cells[at] as number;
    const value = valueAt(this.#bytes, position);
    if (position < this.#frozenEnd) this.#removed.push(position);
    this.#cells[at] = deleted;
    this.#size -= 1;
    this.#deletedCount += 1;
    this.#recordBytes -= recordBytesFor(key, value);
    const isSparse = this.#recordBytes < this.#bytes.length * filledShareMin;
    if (isSparse && this.#bytes.length > bytesMin) this.#rebuild(0, 0);
    return value;
  }

  /** Returns the keys as they are now, in no particular order. */
  keys(): ByteString[] {
    return keysAt(this.#bytes, positionsIn(this.#cells, this.#end));
  }

  /** Returns the keys that `slotsFrom` finds. */
  keysFrom(start: number, countMin: number): ByteString[] {
    if (this.#size === 0) return [];
    const cells = this.#cells;
    const positionAt = (slot: number) => cells[slot * cellsPerSlot] as number;
    const slots = slotsFrom(start, countMin, cells.length / cellsPerSlot, (slot) => {
      if (positionAt(slot) === deleted) return null;
      return positionAt(slot) === free ? undefined : cells[slot * cellsPerSlot + 1];
    });
    return keysAt(this.#bytes, slots.map(positionAt));
  }

  /** Freezes the current records for a snapshot, without copying. Later updates append new records instead. */
  freeze(): FrozenKeys {
    const [bytes, cells, end] = [this.#bytes, this.#cells, this.#end];
    const removed: number[] = [];
    this.#frozenEnd = end;
    this.#removed = removed;
    return { bytes, positions: () => inOrder(bytes, end, positionsIn(cells, end).concat(removed)) };
  }

  /** Allows in-place overwrites again after `freeze`. Must be called once the snapshot is done with the records. */
  thaw(): void {
    this.#frozenEnd = 0;
    this.#removed = [];
  }

  /** Updates the counters for a record that was just appended. */
  #count(length: number): void {
    this.#end += length;
    this.#size += 1;
    this.#recordBytes += length;
  }

  #find(key: ByteString, hash: number): number {
    if (this.#size === 0) return noSlot;
    const cells = this.#cells;
    const mask = cells.length / cellsPerSlot - 1;
    let slot = firstSlotOf(hash, mask);
    for (let probe = 1; probe <= this.#probesMax; probe += 1) {
      const at = slot * cellsPerSlot;
      const position = cells[at] as number;
      if (position === free) break;
      const isLikely = cells[at + 1] === hash && position !== deleted;
      if (isLikely && hasKeyAt(this.#bytes, position, key)) return at;
      slot = (slot + probe) & mask;
    }
    return noSlot;
  }

  /** Adds a record's position to the hash table. Returns the probes used, or `noSlot` if `limit` was not enough. */
  #fillSlot(position: number, hash: number, limit: number): number {
    const cells = this.#cells;
    const mask = cells.length / cellsPerSlot - 1;
    let slot = firstSlotOf(hash, mask);
    for (let probe = 1; probe <= limit; probe += 1) {
      const at = slot * cellsPerSlot;
      if ((cells[at] as number) < firstPosition) {
        if (cells[at] === deleted) this.#deletedCount -= 1;
        cells[at] = position;
        cells[at + 1] = hash;
        return probe;
      }
      slot = (slot + probe) & mask;
    }
    return noSlot;
  }

  #fillAnySlot(position: number, hash: number): void {
    const probes = this.#fillSlot(position, hash, this.#cells.length);
    this.#probesMax = Math.max(this.#probesMax, probes);
  }

  /** Moves the records to new memory, with room for more of them. A snapshot keeps the old memory. */
  #rebuild(addedBytes: number, addedCount: number): void {
    const [bytes, cells] = [this.#bytes, this.#cells];
    const hasGaps = this.#end > firstPosition + this.#recordBytes;
    const neededBytes = firstPosition + this.#recordBytes + addedBytes;
    this.#bytes = newByteArray(Math.max(bytesMin, Math.ceil(neededBytes * growth)));
    this.#cells = new Int32Array(slotCountFor(this.#size + addedCount) * cellsPerSlot);
    this.#deletedCount = 0;
    this.#probesMax = probesMax;
    this.thaw();
    if (hasGaps) this.#end = firstPosition;
    else this.#bytes.set(bytes.subarray(0, this.#end));
    for (let at = 0; at < cells.length; at += cellsPerSlot) {
      const position = cells[at] as number;
      if (position < firstPosition) continue;
      this.#fillAnySlot(hasGaps ? this.#end : position, cells[at + 1] as number);
      if (hasGaps) this.#end = copyRecord(bytes, position, this.#bytes, this.#end);
    }
  }
}

/** Returns the positions of all live records that start before `end`. */
function positionsIn(cells: Int32Array, end: number): number[] {
  const positions: number[] = [];
  for (let at = 0; at < cells.length; at += cellsPerSlot) {
    const position = cells[at] as number;
    if (position >= firstPosition && position < end) positions.push(position);
  }
  return positions;
}

/** Sorts record positions by marking them in a bitmap and walking all records, which is much faster than `sort`. */
function inOrder(bytes: ByteArray, end: number, positions: readonly number[]): number[] {
  const bits = new Int32Array((end >> 5) + 1);
  for (const at of positions) bits[at >> 5] = (bits[at >> 5] as number) | (1 << (at & 31));
  const ordered: number[] = [];
  for (let at = firstPosition; at < end; at += recordBytesAt(bytes, at))
    if ((bits[at >> 5] as number) & (1 << (at & 31))) ordered.push(at);
  return ordered;
}
