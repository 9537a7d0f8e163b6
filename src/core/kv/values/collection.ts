/** What hashes, lists, sets and their like have in common for the store that holds them. */

import type { ByteString } from '../../base/index.js';

/** The names that TYPE replies with. A string that is changed in parts is a collection too. */
export type CollectionType = 'string' | 'hash' | 'list' | 'set' | 'zset' | 'stream';

/** A value that has parts. Only `Store.update` lets it be changed, because that keeps the store's books. */
export abstract class Collection {
  abstract readonly type: CollectionType;
  /** The name that OBJECT ENCODING replies with. Some replies have an order that depends on it. */
  abstract readonly encoding: string;
  abstract readonly size: number;
  /**
   * The number of the store's latest change that concerned it, by which WATCH and snapshots know whether
   * it has changed. 0 while it is in no store; only the store sets it.
   */
  version = 0;
  #usedBytes = 0;
  #digest = 0;
  #changeCount = 0;

  /** True when its key must disappear. */
  get isEmpty(): boolean {
    return this.size === 0;
  }

  /** The estimated memory of its parts in bytes, which is the same on all nodes. */
  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** The sum of the digests of its parts: see digest.ts. */
  get digest(): number {
    return this.#digest;
  }

  /** Rises with each change. */
  get changeCount(): number {
    return this.#changeCount;
  }

  /** Returns a copy that is in no store. It is fast, whatever the size. */
  fork(): this {
    const copy = this.copy();
    copy.#usedBytes = this.#usedBytes;
    copy.#digest = this.#digest;
    return copy;
  }

  /**
   * Yields byte strings of which `load` makes the same collection, a few at a time. Snapshots hold them, so
   * their form never changes. `mayAbbreviate` allows the shorter forms of snapshot version 10.
   */
  abstract save(mayAbbreviate?: boolean): Generator<readonly ByteString[], undefined>;

  /** Adds what `save` yielded at one time. Returns false when it is malformed. */
  abstract load(fields: readonly ByteString[]): boolean;

  /** Makes a new collection ready to load one that was no longer compact. */
  expand(): void {}

  /** Returns a copy of the parts. Later changes to one must not affect the other. */
  protected abstract copy(): this;

  /** Must be called with each change, and with what it adds to the bytes and to the digest of the parts. */
  protected changed(addedBytes: number, addedDigest: number): void {
    this.#usedBytes += addedBytes;
    this.#digest = (this.#digest + addedDigest) | 0;
    this.#changeCount += 1;
  }
}

/** The estimated memory of a part beyond its bytes: its place in a node, and the header of its string. */
const partOverheadBytes = 32;

/** Redis keeps a collection compact, and so in its own order, up to this length of its parts. */
export const compactPartBytesMax = 64;

export function bytesOfPart(part: ByteString): number {
  return partOverheadBytes + part.length;
}
