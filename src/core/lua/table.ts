/**
 * Lua tables. Sizing and key placement follow ltable.c of Lua 5.1, so that `pairs` iterates in the same order as in
 * Redis, and `#` gives the same result for a table with holes. The order depends only on the table's keys and the
 * sequence in which they were set.
 */

import type { Meter } from './meter.ts';
import {
  arraySizeFor,
  borderIn,
  ceilLog2,
  countIndex,
  countItems,
  hashOf,
  noCounts,
} from './table-places.ts';

/** The estimated V8 memory of an array slot, a hash node and an empty table. */
const arraySlotBytes = 8;
const nodeBytes = 64;
const tableBytes = 128;

/** Creating a table counts this much towards a script's step limit, to cover V8's garbage collection time. */
const collectingSteps = 3;

/** Past this index, the exponential search for the table's length falls back to a linear scan. */
const searchedIndexMax = 2 ** 31 - 1;

/** Hash parts up to this size are searched linearly; larger ones get a Map index. */
const comparedNodesMax = 8;

/** Length thresholds for string keys. V8 looks up longer keys more slowly, so they cost a script more steps. */
const shortKeyChars = 64;
const freelyFoundChars = 256;
const hashedCharsMax = 16_383;

/** A table with more hash slots than this overflows the CPU cache, so its lookups cost a script extra steps. */
const cachedNodesMax = 8192;
const cacheMissSteps = 3;

/** A script is charged one execution step for following this many links of a hash collision chain. */
const linksPerStep = 4;

/** A hash slot of a Lua table. A key set to nil stays in its slot until the slot is reused or the table resized. */
interface Node<Value> {
  /** `undefined` while this hash slot is unused. */
  key: Value | undefined;
  value: Value | undefined;
  hash: number;
  /** The next node in the collision chain. */
  next: Node<Value> | null;
  readonly position: number;
}

export class Table<Value> {
  readonly id: number;
  metatable: Table<Value> | null = null;
  isReadonly = false;
  readonly #meter: Meter;
  /** The array part: the values of keys 1..n, some of which may be nil. */
  readonly #array: (Value | undefined)[] = [];
  /** The hash part. Its length is 0 or a power of 2. */
  #nodes: Node<Value>[] = [];
  /**
   * Speeds up key lookups in a large table. It omits numeric keys: V8 hashes them without a random seed, so a script
   * could cause collisions that it is not charged for. Removed keys stay in it, as V8 scans deleted entries anyway.
   */
  #index: Map<Value, Node<Value>> | null = null;
  /** Hash slots at this index and above are in use. The search for a free slot moves downward from here. */
  #firstTaken = 0;

  /** `arraySize` and `nodeCount` preallocate the array part and the hash part. */
  constructor(meter: Meter, arraySize = 0, nodeCount = 0) {
    this.#meter = meter;
    this.id = meter.takeId();
    meter.spendBytes(tableBytes);
    meter.surcharge(collectingSteps);
    if (arraySize > 0) this.#growArray(arraySize);
    if (nodeCount > 0) this.#newNodes(nodeCount);
  }

  get(key: Value): Value | undefined {
    if (typeof key === 'number') {
      const array = this.#array;
      if (key >= 1 && key <= array.length && Number.isInteger(key)) return array[key - 1];
    }
    return this.#nodes.length === 0 ? undefined : this.#find(key)?.value;
  }

  /** Stores `value` under `key`, which must be neither nil nor NaN. */
  set(key: Value, value: Value | undefined): void {
    if (typeof key === 'number') {
      const array = this.#array;
      if (key >= 1 && key <= array.length && Number.isInteger(key)) {
        array[key - 1] = value;
        return;
      }
    }
    const node = this.#find(key);
    if (node) node.value = value;
    else this.#add(key, value);
  }

  /** The result of Lua's `#`, a border: an n such that t[n + 1] is nil, and t[n] is not nil or n is 0. */
  get length(): number {
    const { length } = this.#array;
    if (length > 0 && this.#array[length - 1] === undefined) return borderIn(this.#array);
    if (this.#nodes.length === 0) return length;
    let present = length;
    let absent = length + 1;
    while (this.get(absent as Value) !== undefined) {
      this.#meter.surcharge(1);
      present = absent;
      absent *= 2;
      if (absent > searchedIndexMax) return this.#firstBorder();
    }
    return this.#border(present, absent);
  }

  /** Finds the length by linear scan, for tables crafted to defeat the exponential search. */
  #firstBorder(): number {
    let present = 0;
    while (this.get((present + 1) as Value) !== undefined) present += 1;
    this.#meter.spendSteps(present);
    return present;
  }

  /**
   * Implements Lua's `next`: returns the entry after `key` (the first entry for nil), null at the end, or undefined if
   * `key` is not in the table.
   */
  next(key: Value | undefined): [Value, Value] | null | undefined {
    const at = this.#positionAfter(key);
    if (at === null) return undefined;
    const array = this.#array;
    for (let next = at; next < array.length; next += 1) {
      const value = array[next];
      if (value !== undefined) return this.#found(next - at, (next + 1) as Value, value);
    }
    for (let next = Math.max(0, at - array.length); next < this.#nodes.length; next += 1) {
      const { key: found, value } = this.#nodes[next] as Node<Value>;
      if (value !== undefined) {
        return this.#found(next + array.length - at, found as Value, value);
      }
    }
    this.#meter.spendSteps(array.length + this.#nodes.length - at);
    return null;
  }

  /** The estimated memory of the table itself. */
  get bytes(): number {
    return tableBytes + this.#array.length * arraySlotBytes + this.#nodes.length * nodeBytes;
  }

  /** Calls `visit` with every value in the array part, then every key and value in the hash part. */
  visitAll(visit: (value: Value | undefined) => void): void {
    for (const value of this.#array) visit(value);
    for (const { key, value } of this.#nodes) {
      visit(key);
      visit(value);
    }
  }

  /** Makes room for the keys up to `size` in the array part. */
  reserveArray(size: number): void {
    if (size > this.#array.length) this.#resize(size, this.#nodes.length);
  }

  #found(skipped: number, key: Value, value: Value): [Value, Value] {
    if (skipped > 0) this.#meter.spendSteps(skipped);
    return [key, value];
  }

  #positionAfter(key: Value | undefined): number | null {
    if (key === undefined) return 0;
    const { length } = this.#array;
    if (typeof key === 'number' && key >= 1 && key <= length && Number.isInteger(key)) return key;
    const node = this.#find(key);
    return node ? length + node.position + 1 : null;
  }

  #border(low: number, high: number): number {
    let present = low;
    let absent = high;
    while (absent - present > 1) {
      const middle = Math.floor((present + absent) / 2);
      this.#meter.surcharge(1);
      if (this.get(middle as Value) === undefined) absent = middle;
      else present = middle;
    }
    return present;
  }

  #find(key: Value): Node<Value> | undefined {
    if (typeof key === 'string' && key.length > shortKeyChars) this.#spendSearch(key.length);
    if (!this.#index) {
      const nodes = this.#nodes;
      for (let at = 0; at < nodes.length; at += 1)
        if ((nodes[at] as Node<Value>).key === key) return nodes[at];
      return undefined;
    }
    if (this.#nodes.length > cachedNodesMax) this.#meter.surcharge(cacheMissSteps);
    if (typeof key === 'number') return this.#findInChain(key);
    const node = this.#index.get(key);
    return node?.key === key ? node : undefined;
  }

  #findInChain(key: Value): Node<Value> | undefined {
    let node: Node<Value> | null = this.#home(hashOf(key), key);
    let linkCount = 0;
    for (; node !== null && node.key !== key; node = node.next) linkCount += 1;
    this.#spendLinks(linkCount);
    return node ?? undefined;
  }

  #spendLinks(count: number): void {
    if (count >= linksPerStep) this.#meter.surcharge(Math.floor(count / linksPerStep));
  }

  /** Adds a slot to the Map that speeds up lookups. Removed keys linger there, so it is rebuilt when too large. */
  #addToIndex(node: Node<Value>): void {
    const index = this.#index;
    if (index === null || typeof node.key === 'number') return;
    index.set(node.key as Value, node);
    if (index.size > 2 * this.#nodes.length) this.#rebuildIndex();
  }

  #rebuildIndex(): void {
    this.#index = new Map();
    for (const each of this.#nodes) if (each.key !== undefined) this.#addToIndex(each);
  }

  /**
   * Charges the script execution steps for looking up a long string key. V8 hashes every character of it or, if it is
   * very long, compares it with all keys of the same length.
   */
  #spendSearch(chars: number): void {
    const comparedCount = chars > hashedCharsMax ? this.#nodes.length : 1;
    if (chars > freelyFoundChars) this.#meter.spendSteps(comparedCount * (chars >> 6));
    this.#meter.surcharge(chars >> 4);
  }

  #home(hash: number, key: Value): Node<Value> {
    const { length } = this.#nodes;
    const isPower = typeof key === 'string' || typeof key === 'boolean';
    return this.#nodes[isPower ? hash & (length - 1) : hash % ((length - 1) | 1)] as Node<Value>;
  }

  /** Inserts a new key. If its slot holds a key that hashes elsewhere, that key is moved (Brent's variation). */
  #add(key: Value, value: Value | undefined): void {
    this.#meter.spendSteps(4);
    const hash = hashOf(key);
    let node = this.#nodes.length === 0 ? null : this.#home(hash, key);
    if (node === null || node.value !== undefined) {
      const free = this.#takeFree();
      if (node === null || free === null) {
        this.#rehash(key);
        this.set(key, value);
        return;
      }
      const home = this.#home(node.hash, node.key as Value);
      if (home === node) {
        free.next = node.next;
        node.next = free;
        node = free;
      } else {
        this.#move(node, free, home);
      }
    }
    node.key = key;
    node.hash = hash;
    node.value = value;
    this.#addToIndex(node);
  }

  #takeFree(): Node<Value> | null {
    while (this.#firstTaken > 0) {
      this.#firstTaken -= 1;
      const node = this.#nodes[this.#firstTaken] as Node<Value>;
      if (node.key === undefined) return node;
    }
    return null;
  }

  #move(node: Node<Value>, free: Node<Value>, home: Node<Value>): void {
    let before = home;
    let linkCount = 0;
    for (; before.next !== node; linkCount += 1) before = before.next as Node<Value>;
    this.#spendLinks(linkCount);
    before.next = free;
    free.key = node.key;
    free.value = node.value;
    free.hash = node.hash;
    free.next = node.next;
    this.#addToIndex(free);
    node.next = null;
    node.key = undefined;
    node.value = undefined;
  }

  /** Resizes the array and hash parts when the hash part is full, keeping the array part more than half used. */
  #rehash(added: Value): void {
    this.#meter.spendSteps(this.#array.length + this.#nodes.length);
    const nodes = this.#nodes;
    const counts = noCounts.slice();
    let total = 1 + countItems(counts, this.#array);
    for (let at = 0; at < nodes.length; at += 1) {
      const { key, value } = nodes[at] as Node<Value>;
      if (value === undefined) continue;
      total += 1;
      countIndex(counts, key);
    }
    countIndex(counts, added);
    const { size, used } = arraySizeFor(counts, total);
    this.#resize(size, total - used);
  }

  #resize(arraySize: number, nodeCount: number): void {
    const before = this.#nodes;
    if (arraySize > this.#array.length) this.#growArray(arraySize);
    this.#newNodes(nodeCount);
    if (arraySize < this.#array.length) this.#shrinkArray(arraySize);
    for (let at = before.length - 1; at >= 0; at -= 1) {
      const { key, value } = before[at] as Node<Value>;
      if (value !== undefined) this.set(key as Value, value);
    }
  }

  /** Moves the items after the first `size` to the hash part. */
  #shrinkArray(size: number): void {
    this.#array.splice(size).forEach((value, at) => {
      if (value !== undefined) this.set((size + at + 1) as Value, value);
    });
  }

  #growArray(size: number): void {
    const added = size - this.#array.length;
    this.#meter.spendBytes(added * arraySlotBytes);
    for (let count = 0; count < added; count += 1) this.#array.push(undefined);
  }

  #newNodes(count: number): void {
    const size = count === 0 ? 0 : 1 << ceilLog2(count);
    this.#meter.spendBytes(size * nodeBytes);
    const nodes: Node<Value>[] = [];
    for (let position = 0; position < size; position += 1) {
      nodes.push({ key: undefined, value: undefined, hash: 0, next: null, position });
    }
    this.#nodes = nodes;
    this.#index = size > comparedNodesMax ? new Map() : null;
    this.#firstTaken = size;
  }
}
