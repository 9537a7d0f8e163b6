/**
 * The tables of Lua. This is ltable.c of Lua 5.1 in its decisions about sizes and places, so that `pairs`
 * visits keys in the order in which Redis does, and `#` finds the same border in a table with holes. The
 * order depends on the table's own history alone: on its keys, and on how they were set.
 */

import type { Meter } from './meter.js';
import {
  arraySizeFor,
  borderIn,
  ceilLog2,
  countIndex,
  countItems,
  hashOf,
  noCounts,
} from './table-places.js';

/** Estimates of the memory that V8 takes for a slot of either part, and for an empty table. */
const arraySlotBytes = 8;
const nodeBytes = 64;
const tableBytes = 128;

/** The host's garbage collector copies a table that is kept. */
const collectingSteps = 3;

/** As far as the search for a border doubles its steps. */
const searchedIndexMax = 2 ** 31 - 1;

/** A hash part beyond this size is not searched by comparing all keys. */
const comparedNodesMax = 8;

/** Longer keys take time to find, which is counted. */
const shortKeyChars = 64;
const freelyFoundChars = 256;
const hashedCharsMax = 16_383;

/** A larger hash part does not fit into the processor's cache. */
const cachedNodesMax = 8192;
const cacheMissSteps = 3;

/** How many nodes of a chain are passed in the time of a step. */
const linksPerStep = 4;

/** A place in the hash part. It stays when its value becomes nil, until all keys are placed anew. */
interface Node<Value> {
  /** `undefined` while the node is free. */
  key: Value | undefined;
  value: Value | undefined;
  hash: number;
  /** The next node of those whose keys belong to the same place. */
  next: Node<Value> | null;
  readonly position: number;
}

export class Table<Value> {
  readonly id: number;
  metatable: Table<Value> | null = null;
  isReadonly = false;
  readonly #meter: Meter;
  /** The values of the keys from 1 on; some may be nil. */
  readonly #array: (Value | undefined)[] = [];
  /** Empty, or a power of 2 long. */
  #nodes: Node<Value>[] = [];
  /**
   * The nodes of a large hash part by their keys, except for numbers: V8 hashes those without a secret, so a script
   * could make them collide uncounted. Nothing is deleted here, since V8 walks over deleted keys as well.
   */
  #index: Map<Value, Node<Value>> | null = null;
  /** All nodes from here on have been taken. */
  #firstTaken = 0;

  /** The sizes are those that a constructor knows in advance. */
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

  /** `key` must be neither nil nor NaN. */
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

  /** Returns a border: a count n such that n is 0 or has a value, and n + 1 has none. */
  get length(): number {
    const { length } = this.#array;
    if (length > 0 && this.#array[length - 1] === undefined) return borderIn(this.#array);
    if (this.#nodes.length === 0) return length;
    let [present, absent] = [length, length + 1];
    while (this.get(absent as Value) !== undefined) {
      this.#meter.surcharge(1);
      present = absent;
      absent *= 2;
      if (absent > searchedIndexMax) return this.#firstBorder();
    }
    return this.#border(present, absent);
  }

  /** For a table that was made to mislead the search. */
  #firstBorder(): number {
    let present = 0;
    while (this.get((present + 1) as Value) !== undefined) present += 1;
    this.#meter.spendSteps(present);
    return present;
  }

  /**
   * Returns the key after `key` and its value, the first ones after nil, or null at the end.
   * `undefined` when the table does not know the key.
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

  /** Calls `visit` with all values and then with all keys that are not in the array part. */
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
    let [present, absent] = [low, high];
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
      for (const node of this.#nodes) if (node.key === key) return node;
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

  /** Lets the index find a node. Once it has as many former keys as there are nodes, it is made again. */
  #addToIndex(node: Node<Value>): void {
    const index = this.#index;
    if (index === null || typeof node.key === 'number') return;
    index.set(node.key as Value, node);
    if (index.size <= 2 * this.#nodes.length) return;
    this.#index = new Map();
    for (const each of this.#nodes) if (each.key !== undefined) this.#addToIndex(each);
  }

  /** V8 looks at all chars of a long key, and of very long ones it compares all that have the same length. */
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

  /** Inserts a new key, by Brent's variation: a node that is not at home gives way to one that is. */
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

  /** Moves what is in a node to a free one, in the chain that begins at `home`. */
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

  /** Finds the sizes of both parts anew when the hash part is full: more than half of the array is used. */
  #rehash(added: Value): void {
    this.#meter.spendSteps(this.#array.length + this.#nodes.length);
    const counts = noCounts.slice();
    let total = 1 + countItems(counts, this.#array);
    for (const { key, value } of this.#nodes) {
      if (value === undefined) continue;
      total += 1;
      countIndex(counts, key);
    }
    countIndex(counts, added);
    const { size, used } = arraySizeFor(counts);
    this.#resize(size, total - used);
  }

  #resize(arraySize: number, nodeCount: number): void {
    const before = this.#nodes;
    if (arraySize > this.#array.length) this.#growArray(arraySize);
    this.#newNodes(nodeCount);
    const vanishing = arraySize < this.#array.length ? this.#array.splice(arraySize) : [];
    vanishing.forEach((value, at) => {
      if (value !== undefined) this.set((arraySize + at + 1) as Value, value);
    });
    for (let at = before.length - 1; at >= 0; at -= 1) {
      const { key, value } = before[at] as Node<Value>;
      if (value !== undefined) this.set(key as Value, value);
    }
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
