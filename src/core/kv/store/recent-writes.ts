/**
 * The hashes of the keys that were written last, in order, by which EXEC detects a write to a watched key. Writes are
 * numbered from the switch to rule set 8, and a *position* is a count of them.
 *
 * This only has to cover the time that an EXEC is on its way, because observed-keys.ts covers the time before that. A
 * version in each key would make all keys larger, and could not show that a key was created and deleted.
 */

import { type ByteString, copyInto, newByteArray, sliceOf } from '../../base/index.ts';
import { checkSnapshot } from '../encoding/snapshot-fields.ts';
import { keyHash } from '../hashing/shards.ts';

/** How many writes are remembered. Changing it needs a new rule set. */
export const recentWritesMax = 2 ** 18;

const hashBytes = 4;
const roomMin = 64;
/** Keys are told apart by this many characters at each end. */
const endCharsMax = 1024;

/** Returns what stands for a write to a key, or with null, for a SWAPDB, which may change any key of the database. */
export function writeHash(database: number, key: ByteString | null): number {
  if (key === null) return keyHash('', ~database) | 0;
  return keyHash(key, Math.imul(key.length * 256 + database + 1, 0x9e3779b1), endCharsMax) | 0;
}

export class RecentWrites {
  #hashes = new Int32Array(0);
  /** The position before the first of `#hashes`. Unlike `#oldest`, it differs between nodes. */
  #start = 0;
  #count = 0;
  /** The position that a rollback would return to. Infinity while none is possible. */
  #held = Number.POSITIVE_INFINITY;

  /** The current position. */
  get count(): number {
    return this.#count;
  }

  get #oldest(): number {
    return Math.max(0, this.#count - recentWritesMax);
  }

  add(hash: number): void {
    if (this.#count - this.#start === this.#hashes.length) this.#makeRoom();
    this.#hashes[this.#count - this.#start] = hash;
    this.#count += 1;
  }

  #makeRoom(): void {
    const start = Math.max(this.#start, Math.min(this.#held, this.#count) - recentWritesMax);
    const kept = this.#hashes.subarray(start - this.#start);
    this.#hashes = new Int32Array(Math.max(roomMin, 2 * kept.length));
    this.#hashes.set(kept);
    this.#start = start;
  }

  /** Returns whether any of the hashes was added after the position that it maps to, or if that is no longer known. */
  mayHaveAny(positions: ReadonlyMap<number, number>): boolean {
    let from = this.#count;
    // One bit for each hash spares most writes the lookup in the map.
    let bits = 0;
    for (const [hash, position] of positions) {
      if (position < this.#oldest || position > this.#count) return true;
      from = Math.min(from, position);
      bits |= 1 << (hash & 31);
    }
    const [hashes, start, count] = [this.#hashes, this.#start, this.#count];
    for (let at = from; at < count; at += 1) {
      const hash = hashes[at - start] as number;
      if (bits & (1 << (hash & 31)) && (positions.get(hash) ?? count) <= at) return true;
    }
    return false;
  }

  beginUndo(): void {
    this.#held = this.#count;
  }

  endUndo(outcome: 'keep' | 'undo'): void {
    if (outcome === 'undo') this.#count = this.#held;
    this.#held = Number.POSITIVE_INFINITY;
  }

  /** Returns the remembered hashes for a snapshot, oldest first and little-endian. */
  save(): ByteString {
    const hashes = this.#hashes.subarray(this.#oldest - this.#start, this.#count - this.#start);
    const bytes = newByteArray(hashes.length * hashBytes);
    const view = new DataView(bytes.buffer, bytes.byteOffset);
    for (let at = 0; at < hashes.length; at += 1)
      view.setInt32(at * hashBytes, hashes[at] as number, true);
    return sliceOf(bytes, 0, bytes.length);
  }

  /** Takes over what `save` returned at the position `count`. */
  restore(count: number, saved: ByteString): void {
    const length = Math.min(count, recentWritesMax);
    checkSnapshot(saved.length === length * hashBytes, 'its recent writes are invalid');
    const bytes = newByteArray(saved.length);
    copyInto(bytes, 0, saved);
    const view = new DataView(bytes.buffer, bytes.byteOffset);
    this.#hashes = new Int32Array(length).map((_, at) => view.getInt32(at * hashBytes, true));
    this.#start = count - length;
    this.#count = count;
  }
}
