/**
 * A map ordered by key hash. Its order depends only on the keys, not on insertion history. A SCAN cursor is simply a
 * hash, so a scan returns every key that exists throughout it, despite other inserts and deletes.
 */

import type { ByteString } from '../../base/index.ts';
import { keyHash } from '../hashing/shards.ts';
import { firstNotBefore, Sequence } from './sequence.ts';
import { sortByNumber } from './sorting.ts';

/**
 * `deleteAll` normally searches for each key that it deletes. If it is given more than this many keys, and more than
 * this fraction of all keys, it rebuilds the dictionary instead, which is faster.
 */
const searchedKeysMax = 64;
const searchedShareMax = 1 / 16;

/** Entries are immutable, because copies of the dictionary share them. */
export interface DictionaryEntry<V> {
  /** The hash of `key`. It is below 2^31, so that V8 stores it without a heap allocation. */
  readonly hash: number;
  readonly key: ByteString;
  readonly value: V;
}

export class Dictionary<V> {
  #entries: Sequence<DictionaryEntry<V>>;

  constructor(entries = new Sequence<DictionaryEntry<V>>()) {
    this.#entries = entries;
  }

  /** Bulk-builds a dictionary from entries in any order. Keys must be unique. */
  static of<V>(entries: readonly DictionaryEntry<V>[]): Dictionary<V> {
    return new Dictionary(new Sequence(sortByNumber(entries, ({ hash }) => hash)));
  }

  get size(): number {
    return this.#entries.size;
  }

  /** Returns a copy-on-write copy in constant time. */
  fork(): Dictionary<V> {
    return new Dictionary(this.#entries.fork());
  }

  get(key: ByteString): DictionaryEntry<V> | undefined {
    const found = this.#entries.find(isBefore(hashOf(key), key));
    return found?.key === key ? found : undefined;
  }

  /**
   * Returns a lookup function for the entries of another dictionary, which must be passed in dictionary order. Each
   * lookup resumes where the last one ended, so it is faster than `get`.
   */
  finder(): (other: DictionaryEntry<unknown>) => DictionaryEntry<V> | undefined {
    let part: readonly DictionaryEntry<V>[] = [];
    let at = 0;
    return (other) => {
      const last = part[part.length - 1];
      if (last === undefined || compareEntries(last, other) < 0) {
        const isEarlier = isBefore(other.hash, other.key);
        part = this.#entries.partFrom(isEarlier);
        at = firstNotBefore(part, isEarlier);
      }
      for (; at < part.length; at += 1) {
        const order = compareEntries(part[at] as DictionaryEntry<V>, other);
        if (order >= 0) return order === 0 ? part[at] : undefined;
      }
      return undefined;
    };
  }

  set(key: ByteString, value: V): DictionaryEntry<V> {
    const entry = { hash: hashOf(key), key, value };
    const position = this.#entries.countBefore(isBefore(entry.hash, key));
    if (this.#entries.at(position)?.key === key) this.#entries.replace(position, entry);
    else this.#entries.insert(position, entry);
    return entry;
  }

  delete(key: ByteString): void {
    const position = this.#entries.countBefore(isBefore(hashOf(key), key));
    if (this.#entries.at(position)?.key === key) this.#entries.remove(position);
  }

  deleteAll(keys: readonly ByteString[]): void {
    if (keys.length <= Math.max(searchedKeysMax, this.size * searchedShareMax)) {
      for (const key of keys) this.delete(key);
      return;
    }
    const deleted = new Set(keys);
    this.#entries = new Sequence(this.#entries.slice().filter(({ key }) => !deleted.has(key)));
  }

  /** Returns the entry at a position in hash order. Used to pick random entries. */
  at(position: number): DictionaryEntry<V> | undefined {
    return this.#entries.at(position);
  }

  parts(): Generator<readonly DictionaryEntry<V>[], undefined> {
    return this.#entries.parts();
  }

  /**
   * Returns at least `countMin` entries starting at `cursor`, if that many remain, and the next cursor. As in SCAN, the
   * cursor 0 both starts and ends an iteration.
   */
  scan(cursor: number, countMin: number) {
    const start = this.#entries.countBefore(({ hash }) => hash < cursor);
    const last = this.#entries.at(start + countMin - 1);
    // Entries with equal hashes share a cursor, so they must be returned in the same batch.
    const end = last ? this.#entries.countBefore(({ hash }) => hash <= last.hash) : this.size;
    return { entries: this.#entries.slice(start, end), next: this.#entries.at(end)?.hash ?? 0 };
  }
}

function hashOf(key: ByteString): number {
  return keyHash(key, 0) >>> 1;
}

type Entries<V> = readonly DictionaryEntry<V>[];

/**
 * Merges the entries of several dictionaries into one list in hash order. `join` folds the values of a duplicate key,
 * from the first dictionary to the last.
 */
export function joinEntries<V>(
  dictionaries: readonly Entries<V>[],
  join: (before: V, value: V) => V,
): DictionaryEntry<V>[] {
  let lists = dictionaries;
  while (lists.length > 2)
    lists = lists.flatMap((list, at) => {
      const merged: DictionaryEntry<V>[] = [];
      if (at % 2 === 0) merge(list, lists[at + 1] ?? [], (entry) => merged.push(entry));
      return at % 2 === 0 ? [merged] : [];
    });
  const joined: DictionaryEntry<V>[] = [];
  let last: DictionaryEntry<V> | undefined;
  merge(lists[0] ?? [], lists[1] ?? [], (entry) => {
    const isSame = last?.hash === entry.hash && last.key === entry.key;
    last = isSame && last ? withValue(last, join(last.value, entry.value)) : entry;
    if (isSame) joined[joined.length - 1] = last;
    else joined.push(last);
  });
  return joined;
}

/** Merges two lists that are in order. Where keys are equal, the entries of the first list come first. */
function merge<V>(
  first: Entries<V>,
  second: Entries<V>,
  add: (entry: DictionaryEntry<V>) => void,
): void {
  let at = 0;
  for (const entry of second) {
    for (; at < first.length; at += 1) {
      const before = first[at] as DictionaryEntry<V>;
      if (compareEntries(before, entry) > 0) break;
      add(before);
    }
    add(entry);
  }
  for (; at < first.length; at += 1) add(first[at] as DictionaryEntry<V>);
}

/** Returns a copy of `entry` with the given value, or `entry` itself if the value is unchanged. */
export function withValue<V>(entry: DictionaryEntry<V>, value: V): DictionaryEntry<V> {
  return Object.is(value, entry.value) ? entry : { hash: entry.hash, key: entry.key, value };
}

function compareEntries(a: DictionaryEntry<unknown>, b: DictionaryEntry<unknown>): number {
  if (a.hash !== b.hash) return a.hash - b.hash;
  return a.key === b.key ? 0 : a.key < b.key ? -1 : 1;
}

function isBefore(hash: number, key: ByteString) {
  return (entry: DictionaryEntry<unknown>) =>
    entry.hash === hash ? entry.key < key : entry.hash < hash;
}
