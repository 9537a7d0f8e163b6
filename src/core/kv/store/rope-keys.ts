/**
 * Remembers which keys may hold a long rope (values/ropes.ts), so that only the first command that looks into such a
 * value is announced as slow. Not replicated: it affects no reply.
 */

import type { ByteString } from '../../base/index.ts';
import { flatten, longCopyBytesMin } from '../values/ropes.ts';
import type { Value } from './store-snapshot.ts';

/** Beyond this many keys the oldest is forgotten. It is probably gone, because this many long values take 8 GiB. */
const keysMax = 1024;
/** Longer keys are not remembered, because a deleted key stays here without counting toward maxmemory. */
const keyBytesMax = 4096;

export class RopeKeys {
  /**
   * Whether a plain string may be a rope of shared zeros, which takes far less memory than it would when flat. Before
   * `chunksLongStrings`, APPEND made those of sparse bitmaps, even more of them than the heap can hold flat.
   */
  hasSharedZeros = false;
  readonly #keys = new Set<ByteString>();
  readonly #valuesOf: (key: ByteString) => readonly (Value | undefined)[];

  /** `valuesOf` looks a key up in all databases, so that SWAPDB and SELECT need no handling here. */
  constructor(valuesOf: (key: ByteString) => readonly (Value | undefined)[]) {
    this.#valuesOf = valuesOf;
  }

  get isEmpty(): boolean {
    return this.#keys.size === 0;
  }

  /** Call this when a long string is stored. JavaScript cannot tell whether it is a rope. */
  add(key: ByteString): void {
    if (key.length <= keyBytesMax) this.#keys.add(key);
    const [oldest] = this.#keys;
    if (this.#keys.size > keysMax && oldest !== undefined) this.#keys.delete(oldest);
  }

  /** Returns how many bytes `flatten` would copy at most. */
  bytesUnder(words: readonly ByteString[]): number {
    return this.#ropesUnder(words).reduce((sum, { length }) => sum + length, 0);
  }

  /** Flattens the values of those words that are remembered keys, and forgets the keys. */
  flatten(words: readonly ByteString[]): void {
    for (const rope of this.#ropesUnder(words)) flatten(rope);
    for (const word of words) this.#keys.delete(word);
  }

  #ropesUnder(words: readonly ByteString[]): ByteString[] {
    const keys = words.filter((word) => this.#keys.has(word));
    if (keys.length === 0) return [];
    return [...new Set(keys)].flatMap(this.#valuesOf).filter(isLongString) as ByteString[];
  }
}

export function isLongString(value: Value | undefined): boolean {
  return typeof value === 'string' && value.length >= longCopyBytesMin;
}
