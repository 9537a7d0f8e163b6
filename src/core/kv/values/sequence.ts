/**
 * A list with logarithmic lookup, insertion and removal at any position, and constant-time copy-on-write copies. Lists,
 * sorted sets, streams, sets and large hashes are built on it.
 *
 * It is a B+ tree whose nodes store their item counts (an order-statistic tree), not a skip list: wide nodes take less
 * memory, and copies can share them.
 *
 * The copies let a snapshot see a fixed state while writes continue. A JavaScript `Map` would have to be copied whole,
 * and cannot look up an element by its rank.
 */

/** The maximum number of items in a leaf of the B+ tree, or of children in an inner node. */
const nodeItemsMax = 64;
/** A tree node with fewer items than this is merged with a neighbour, if both fit in one node. */
const nodeItemsMin = 16;

/** Identifies the sequence that may modify a tree node in place. Any other sequence must copy the node first. */
type Owner = object;

interface Leaf<T> {
  readonly owner: Owner;
  readonly children: null;
  readonly items: T[];
  size: number;
  last: T | undefined;
}

interface Inner<T> {
  readonly owner: Owner;
  readonly children: Node<T>[];
  readonly items: null;
  size: number;
  last: T | undefined;
}

type Node<T> = Leaf<T> | Inner<T>;

/** The root of every empty sequence. None of them owns it, so it is never modified. */
const emptyLeaf = leafOf<never>({}, []);

export class Sequence<T> {
  #owner: Owner = {};
  #root: Node<T>;

  /** Builds the tree in linear time, much faster than inserting the items one by one. */
  constructor(items?: readonly T[]) {
    this.#root = items ? treeOf(this.#owner, items) : emptyLeaf;
  }

  get size(): number {
    return this.#root.size;
  }

  /** Returns a copy in constant time. The two sequences share each tree node until one of them modifies it. */
  fork(): Sequence<T> {
    this.#owner = {};
    const copy = new Sequence<T>();
    copy.#root = this.#root;
    return copy;
  }

  at(position: number): T | undefined {
    let node = this.#root;
    let rest = position;
    while (node.children !== null) {
      let at = 0;
      for (; rest >= (node.children[at]?.size ?? Number.POSITIVE_INFINITY); at += 1)
        rest -= (node.children[at] as Node<T>).size;
      const child = node.children[at];
      if (child === undefined) return undefined;
      node = child;
    }
    return node.items[rest];
  }

  /** Counts the items for which `isBefore` is true, by binary search. They must all precede the other items. */
  countBefore(isBefore: (item: T) => boolean): number {
    let node = this.#root;
    let count = 0;
    while (node.children !== null) {
      const { children } = node;
      const found = firstNotBefore(children, (child) => isBefore(child.last as T));
      if (found === children.length) return count + node.size;
      for (let at = 0; at < found; at += 1) count += (children[at] as Node<T>).size;
      node = children[found] as Node<T>;
    }
    return count + firstNotBefore(node.items, isBefore);
  }

  /** Binary searches for the first item for which `isBefore` is false. Items for which it is true must come first. */
  find(isBefore: (item: T) => boolean): T | undefined {
    const items = this.partFrom(isBefore);
    return items[firstNotBefore(items, isBefore)];
  }

  /** Returns the leaf holding the first item that fails `isBefore`. If no item fails, the result may be empty. */
  partFrom(isBefore: (item: T) => boolean): readonly T[] {
    let node = this.#root;
    while (node.children !== null) {
      const found = firstNotBefore(node.children, (child) => isBefore(child.last as T));
      const child = node.children[found];
      if (child === undefined) return [];
      node = child;
    }
    return node.items;
  }

  /** Returns the items from position `from` up to but not including `to`. */
  slice(from = 0, to = this.size): T[] {
    const items: T[] = [];
    if (from < to) collect(this.#root, from, to, items);
    return items;
  }

  /** Yields the items at positions [from, to), one tree leaf at a time, so that a caller can stop early. */
  *parts(from = 0, to = this.size): Generator<readonly T[], undefined> {
    yield* partsOf(this.#root, from, to);
  }

  insert(position: number, item: T): void {
    this.#root = this.#own(this.#root);
    const right = this.#insertInto(this.#root, position, item);
    if (right !== null) this.#root = innerOf(this.#owner, [this.#root, right]);
  }

  /** Replaces the item at a position, which must exist. */
  replace(position: number, item: T): void {
    this.#root = this.#own(this.#root);
    let node = this.#root;
    let rest = position;
    const path: Node<T>[] = [node];
    while (node.children !== null) {
      const at = childAt(node.children, rest);
      rest -= at.start;
      node = this.#ownChild(node.children, at.number);
      path.push(node);
    }
    node.items[rest] = item;
    for (const changed of path.reverse()) changed.last = lastOf(changed);
  }

  remove(position: number, count = 1): void {
    if (count <= 0) return;
    this.#root = this.#own(this.#root);
    this.#removeFrom(this.#root, position, position + count);
    while (this.#root.children?.length === 1) this.#root = this.#root.children[0] as Node<T>;
    if (this.#root.size === 0) this.#root = emptyLeaf;
  }

  #own(node: Node<T>): Node<T> {
    if (node.owner === this.#owner) return node;
    const owner = this.#owner;
    const { size, last } = node;
    return node.children === null
      ? { owner, children: null, items: node.items.slice(), size, last }
      : { owner, children: node.children.slice(), items: null, size, last };
  }

  #ownChild(children: Node<T>[], number: number): Node<T> {
    const child = this.#own(children[number] as Node<T>);
    children[number] = child;
    return child;
  }

  /** Inserts an item under a tree node. Returns the node's new right sibling if it had to be split. */
  #insertInto(node: Node<T>, position: number, item: T): Node<T> | null {
    if (node.children === null) {
      if (position === node.size) node.items.push(item);
      else node.items.splice(position, 0, item);
      return this.#added(node, position);
    }
    // At the boundary between two children, append to the left one.
    const { number, start } = childAt(node.children, position - 1);
    const child = this.#ownChild(node.children, number);
    const right = this.#insertInto(child, position - start, item);
    if (right !== null) node.children.splice(number + 1, 0, right);
    return this.#added(node, number + 1);
  }

  /** Updates a tree node's size after an insert. If it is overfull, splits it and returns the new right sibling. */
  #added(node: Node<T>, position: number): Node<T> | null {
    const right = lengthOf(node) > nodeItemsMax ? this.#splitOff(node, position) : null;
    node.size += 1 - (right?.size ?? 0);
    node.last = lastOf(node);
    return right;
  }

  #splitOff(node: Node<T>, position: number): Node<T> {
    const length = lengthOf(node);
    // After an insert at either end, split off just one item, so that repeated pushes leave full nodes behind.
    const isAtEnd = position >= length - 1;
    const from = isAtEnd ? length - 1 : position === 0 ? 1 : length >> 1;
    return node.children === null
      ? leafOf(this.#owner, node.items.splice(from))
      : innerOf(this.#owner, node.children.splice(from));
  }

  #removeFrom(node: Node<T>, from: number, to: number): void {
    if (node.children === null) node.items.splice(from, to - from);
    else this.#removeFromChildren(node.children, from, to);
    node.size -= to - from;
    node.last = lastOf(node);
  }

  #removeFromChildren(children: Node<T>[], from: number, to: number): void {
    const first = childAt(children, from);
    let { number, start } = first;
    let removed = 0;
    for (let left = to - from; left > 0;) {
      const { size } = children[number + removed] as Node<T>;
      const at = Math.max(0, from - start);
      const count = Math.min(left, size - at);
      if (count === size) removed += 1;
      else {
        children.splice(number, removed);
        removed = 0;
        this.#removeFrom(this.#ownChild(children, number), at, at + count);
        number += 1;
      }
      left -= count;
      start += size;
    }
    children.splice(number, removed);
    this.#joinAround(children, first.number);
  }

  /** Merges `children[number]` with each neighbour if either of the pair is underfull and both fit in one node. */
  #joinAround(children: Node<T>[], number: number): void {
    for (let at = Math.min(number + 1, children.length - 1); at > 0 && at >= number; at -= 1) {
      const left = children[at - 1] as Node<T>;
      const right = children[at] as Node<T>;
      const one = lengthOf(left);
      const other = lengthOf(right);
      if (Math.min(one, other) >= nodeItemsMin || one + other > nodeItemsMax) continue;
      children.splice(at - 1, 2, joinNodes(this.#owner, left, right));
    }
  }
}

/** Returns the items of all parts in one list, several times faster than `flat` does. */
export function joinParts<T>(parts: Iterable<readonly T[]>): T[] {
  const items: T[] = [];
  for (const part of parts) for (const item of part) items.push(item);
  return items;
}

function leafOf<T>(owner: Owner, items: T[]): Node<T> {
  return { owner, children: null, items, size: items.length, last: items[items.length - 1] };
}

function innerOf<T>(owner: Owner, children: Node<T>[]): Node<T> {
  let size = 0;
  for (const child of children) size += child.size;
  return { owner, children, items: null, size, last: children[children.length - 1]?.last };
}

function joinNodes<T>(owner: Owner, left: Node<T>, right: Node<T>): Node<T> {
  return left.children === null
    ? leafOf(owner, left.items.concat(right.items as T[]))
    : innerOf(owner, left.children.concat(right.children as Node<T>[]));
}

/** Builds a B+ tree of `items` bottom-up, filling each node to capacity. */
function treeOf<T>(owner: Owner, items: readonly T[]): Node<T> {
  let nodes = groupsOf(items).map((group) => leafOf(owner, group));
  while (nodes.length > 1) nodes = groupsOf(nodes).map((group) => innerOf(owner, group));
  return nodes[0] ?? emptyLeaf;
}

/** Splits a list into groups of `nodeItemsMax` items. The last group may be smaller. */
function groupsOf<T>(all: readonly T[]): T[][] {
  const groups: T[][] = [];
  for (let at = 0; at < all.length; at += nodeItemsMax)
    groups.push(all.slice(at, at + nodeItemsMax));
  return groups;
}

function lengthOf<T>(node: Node<T>): number {
  return (node.children ?? node.items).length;
}

function lastOf<T>({ children, items, size }: Node<T>): T | undefined {
  if (size === 0) return undefined;
  return children === null ? items[items.length - 1] : children[children.length - 1]?.last;
}

/** Finds the child node that holds the item at `position`. Returns its index, and its first item's position. */
function childAt<T>(children: readonly Node<T>[], position: number) {
  let start = 0;
  let number = 0;
  for (; number < children.length - 1; number += 1) {
    const { size } = children[number] as Node<T>;
    if (position < start + size) break;
    start += size;
  }
  return { number, start };
}

/** Returns the position of the first item for which `isBefore` is false, by bisection. */
export function firstNotBefore<T>(items: readonly T[], isBefore: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Appends the items at positions [from, to) under `node` to `found`. For a few items it is far faster than `partsOf`. */
function collect<T>(node: Node<T>, from: number, to: number, found: T[]): void {
  const { children, items } = node;
  if (children === null) {
    const end = Math.min(to, items.length);
    for (let at = Math.max(0, from); at < end; at += 1) found.push(items[at] as T);
    return;
  }
  for (let at = 0, start = 0; at < children.length && start < to; at += 1) {
    const child = children[at] as Node<T>;
    if (from - start < child.size) collect(child, from - start, to - start, found);
    start += child.size;
  }
}

function* partsOf<T>(node: Node<T>, from: number, to: number): Generator<readonly T[], undefined> {
  if (from >= to) return;
  if (node.children === null) {
    yield from <= 0 && to >= node.size ? node.items : node.items.slice(Math.max(0, from), to);
    return;
  }
  let start = 0;
  for (const child of node.children) {
    const [first, end] = [from - start, to - start];
    if (end <= 0) return;
    if (first < child.size) yield* partsOf(child, first, end);
    start += child.size;
  }
}
