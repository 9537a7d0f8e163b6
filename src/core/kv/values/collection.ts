/** The base class of hashes, lists, sets, sorted sets, streams and chunked strings. */

import type { ByteString } from '../../base/index.ts';

/** The names that TYPE returns. `string` is here because a ChunkedString is a Collection too. */
export type CollectionType = 'string' | 'hash' | 'list' | 'set' | 'zset' | 'stream';

/** What the store compares before and after a change to a collection. */
interface Totals {
  usedBytes: number;
  digest: number;
  changeCount: number;
}

/**
 * A value made of elements. Modify it only through `Store.update`, which tracks memory use and the digest.
 *
 * The fields are assigned in the constructor. With this many subclasses, V8 would take a slow path for each field that
 * has an initializer, and scripts copy every collection that they change.
 */
export abstract class Collection {
  abstract readonly type: CollectionType;
  /** The name that OBJECT ENCODING replies with. Some replies have an order that depends on it. */
  abstract readonly encoding: string;
  abstract readonly size: number;
  /**
   * The store's change counter at this collection's last modification. Snapshots and rollbacks use it to detect changes.
   * It is 0 until the collection is stored, and only the store sets it.
   */
  declare version: number;
  /** @internal Only this class may change them. */
  declare readonly totals: Totals;

  /** @internal `digest` is that of the empty collection. */
  constructor(digest = 0) {
    this.version = 0;
    this.totals = { usedBytes: 0, digest, changeCount: 0 };
  }

  /** True when the store should delete the key that holds this collection. */
  get isEmpty(): boolean {
    return this.size === 0;
  }

  /** The estimated memory of the elements in bytes, which is the same on all nodes. */
  get usedBytes(): number {
    return this.totals.usedBytes;
  }

  /** The sum of the elements' hashes, part of the checksum by which nodes compare state (hashing/digest.ts). */
  get digest(): number {
    return this.totals.digest;
  }

  /** Incremented on every modification of this collection. */
  get changeCount(): number {
    return this.totals.changeCount;
  }

  /** Returns a copy-on-write copy that belongs to no store yet. This is fast at any size. */
  fork(): this {
    const copy = this.copy();
    const { usedBytes, digest } = this.totals;
    const { totals } = copy;
    totals.usedBytes = usedBytes;
    totals.digest = digest;
    return copy;
  }

  /**
   * Serializes the collection as batches of byte strings, which `load` reads back. Snapshots store them, so the format
   * must never change. `mayAbbreviate` allows the shorter encodings of snapshot version 10.
   */
  abstract save(mayAbbreviate?: boolean): Generator<readonly ByteString[], undefined>;

  /** Adds one batch that `save` yielded. Returns false if the batch is malformed. */
  abstract load(fields: readonly ByteString[]): boolean;

  /** Converts the collection from its compact encoding (listpack or intset) to the one used for large collections. */
  expand(): void {}

  /** Copies the elements. Later changes to the original or the copy must not affect the other. */
  protected abstract copy(): this;

  /** Subclasses must call this on every modification, with the resulting change in memory use and in the digest. */
  protected changed(addedBytes: number, addedDigest: number): void {
    const { totals } = this;
    totals.usedBytes += addedBytes;
    totals.digest = (totals.digest + addedDigest) | 0;
    totals.changeCount += 1;
  }
}

/** The estimated memory overhead per element: its slot in a tree node, and its string header. */
const partOverheadBytes = 32;

/** The longest element that Redis keeps in a listpack. The encoding affects the order of replies. */
export const compactPartBytesMax = 64;

export function bytesOfPart(part: ByteString): number {
  return partOverheadBytes + part.length;
}
