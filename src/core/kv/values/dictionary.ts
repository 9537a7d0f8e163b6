/**
 * Values by key, in the order of the keys' hashes. So the order depends on the keys alone, not on what
 * happened before, and a cursor can be a hash: what stays is returned, whatever comes and goes.
 */

import type { ByteString } from '../../base/index.js';
import { keyHash } from '../hashing/shards.js';
import { Sequence } from './sequence.js';
import { sortByNumber } from './sorting.js';

/**
 * When more keys than these are deleted at once, and more than this share of all, it is faster to put the
 * others together anew than to search for each.
 */
const searchedKeysMax = 64;
const searchedShareMax = 1 / 16;

/** An entry never changes, since copies of the dictionary share it. */
export interface DictionaryEntry<V> {
  /** A whole number below 2^31, which V8 keeps without an object of its own. */
  readonly hash: number;
  readonly key: ByteString;
  readonly value: V;
}

export class Dictionary<V> {
  #entries: Sequence<DictionaryEntry<V>>;

  constructor(entries = new Sequence<DictionaryEntry<V>>()) {
    this.#entries = entries;
  }

  /** Makes at once what `set` makes of the same entries, in any order. No key may come twice. */
  static of<V>(entries: readonly DictionaryEntry<V>[]): Dictionary<V> {
    return new Dictionary(new Sequence(sortByNumber(entries, ({ hash }) => hash)));
  }

  get size(): number {
    return this.#entries.size;
  }

  /** Returns a copy at once, however many entries there are. */
  fork(): Dictionary<V> {
    return new Dictionary(this.#entries.fork());
  }

  get(key: ByteString): DictionaryEntry<V> | undefined {
    const found = this.#entries.find(isBefore(hashOf(key), key));
    return found?.key === key ? found : undefined;
  }

  /**
   * Returns a search for the keys of other entries, each of which must come after the one before, as in another
   * dictionary. The search goes on from there, so that it takes less time than `get`.
   */
  finder(): (other: DictionaryEntry<unknown>) => DictionaryEntry<V> | undefined {
    let part: readonly DictionaryEntry<V>[] = [];
    let at = 0;
    return (other) => {
      const last = part[part.length - 1];
      if (last === undefined || compareEntries(last, other) < 0) {
        part = this.#entries.partFrom(isBefore(other.hash, other.key));
        at = 0;
      }
      while (at < part.length && compareEntries(part[at] as DictionaryEntry<V>, other) < 0) at += 1;
      return part[at]?.key === other.key ? part[at] : undefined;
    };
  }

  /** Sets the value of a key. Returns the new entry. */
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

  /** Returns the entry at a position, by which one is drawn at random. */
  at(position: number): DictionaryEntry<V> | undefined {
    return this.#entries.at(position);
  }

  parts(): Generator<readonly DictionaryEntry<V>[], undefined> {
    return this.#entries.parts();
  }

  /**
   * Returns at least `countMin` entries from a cursor on, if there are so many, and the next cursor; 0 is
   * the first cursor, and also the one after the last entry.
   */
  scan(cursor: number, countMin: number) {
    const start = this.#entries.countBefore(({ hash }) => hash < cursor);
    const last = this.#entries.at(start + countMin - 1);
    // Entries with equal hashes share their cursor, so they come together.
    const end = last ? this.#entries.countBefore(({ hash }) => hash <= last.hash) : this.size;
    return { entries: this.#entries.slice(start, end), next: this.#entries.at(end)?.hash ?? 0 };
  }
}

function hashOf(key: ByteString): number {
  return keyHash(key, 0) >>> 1;
}

type Entries<V> = readonly DictionaryEntry<V>[];

/**
 * Returns the entries of several dictionaries in the order of one. `join` makes one value of those of a key, from
 * the first dictionary to the last.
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

/** Returns an entry with another value, or the same one when that is its value. */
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
