/** Helpers that compare stored values, including collections. */

import type { Store } from '../../../src/core/kv/store/store.ts';
import type { Value } from '../../../src/core/kv/store/store-snapshot.ts';
import type { Collection } from '../../../src/core/kv/values/collection.ts';

/** Returns all keys of a store with their values. */
export function entriesOf(store: Store): [string, Value][] {
  return store
    .scan(0, Number.POSITIVE_INFINITY)
    .keys.map((key) => [key, store.value(key) as Value]);
}

/**
 * Returns a string unchanged. For a collection, returns everything that affects replies about it.
 */
export function contentOf(value: string | Collection): string | readonly unknown[] {
  if (typeof value === 'string') return value;
  const { type, encoding, version, usedBytes } = value;
  const content: unknown[] = [type, encoding, version, usedBytes];
  // The simulator calls this very often, and `flat` is slow.
  for (const parts of value.save()) for (const part of parts) content.push(part);
  return content;
}

interface KeptContent {
  readonly changeCount: number;
  readonly version: number;
  readonly content: readonly unknown[];
}

/** Caches the content of collections, because most do not change between comparisons. */
const keptContents = new WeakMap<Collection, KeptContent>();

export function isSameContent(a: string | Collection | undefined, b: string | Collection): boolean {
  if (a === undefined || typeof a === 'string' || typeof b === 'string') return a === b;
  const [one, other] = [keptContentOf(a), keptContentOf(b)];
  return one.length === other.length && one.every((part, at) => part === other[at]);
}

function keptContentOf(collection: Collection): readonly unknown[] {
  const { changeCount, version } = collection;
  const kept = keptContents.get(collection);
  if (kept?.changeCount === changeCount && kept.version === version) return kept.content;
  const content = contentOf(collection) as readonly unknown[];
  keptContents.set(collection, { changeCount, version, content });
  return content;
}
