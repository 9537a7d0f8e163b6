/** Searches the key-value store for keys with a prefix, yielding regularly so that the node is not blocked. */

import { type ByteString, shownBytes, toUtf8 } from '../base/index.ts';
import { foundCharsMax, type KeysAnswer } from '../control/index.ts';
import type { Store } from '../kv/index.ts';
import { sizeIfLong } from './log-lines.ts';

/** How many keys a search scans between two yields. */
const keysPerSlice = 256;

/**
 * Finds the first `max` keys with the prefix in sorted order, and counts all matches. Yields after each slice, because
 * scanning a large store is slow. The store may change in between, so the result is not a consistent snapshot.
 */
export function* findKeys(
  store: Store,
  prefix: string,
  max: number,
): Generator<undefined, KeysAnswer, undefined> {
  const lowest = new LowestKeys(max);
  const start = toUtf8(prefix);
  let scanned = 0;
  for (const key of store.keys()) {
    if (key.startsWith(start)) lowest.add(key);
    scanned += 1;
    if (scanned % keysPerSlice === 0) yield;
  }
  const pairs = lowest.take().flatMap((key) => shownPairOf(store, key, foundCharsMax));
  return { pairs, count: lowest.count };
}

/** Formats a key and its value for display, as a list of one pair. The list is empty if the key is gone. */
export function shownPairOf(
  store: Store,
  key: ByteString,
  charsMax: { readonly key: number; readonly value: number },
): KeysAnswer['pairs'] {
  const value = store.value(key);
  if (value === undefined) return [];
  const shown =
    typeof value === 'string'
      ? (sizeIfLong(value) ?? shownBytes(value, charsMax.value))
      : `(${value.type} of ${value.size})`;
  return [{ key: shownBytes(key, charsMax.key), value: shown }];
}

/** Collects the lowest `max` of many keys, and holds at most twice as many at a time. */
class LowestKeys {
  readonly #max: number;
  #keys: ByteString[] = [];
  #bound: ByteString | null = null;
  count = 0;

  constructor(max: number) {
    this.#max = max;
  }

  add(key: ByteString): void {
    this.count += 1;
    if (this.#bound !== null && key >= this.#bound) return;
    this.#keys.push(key);
    if (this.#keys.length === 2 * this.#max) this.#trim();
  }

  take(): ByteString[] {
    this.#trim();
    return this.#keys;
  }

  #trim(): void {
    this.#keys = this.#keys.sort().slice(0, this.#max);
    if (this.#keys.length === this.#max) this.#bound = this.#keys.at(-1) ?? null;
  }
}
