/** The nodes in which Redis would keep a stream's entries (stream-node.ts), oldest first. */

import { combine } from '../hashing/digest.ts';
import { bytesOfPart } from './collection.ts';
import { added, type EntryTotals, noEntries } from './entry-totals.ts';
import { Sequence } from './sequence.ts';
import { nodeOf, type StreamEntry, type StreamNode, withEntry } from './stream-node.ts';

/** A node with the totals of its remaining entries, so that trimming can remove it without reading them. */
interface Held {
  readonly node: StreamNode;
  readonly totals: EntryTotals;
}

const nodeBytes = 300;

function bytesOf({ names }: StreamNode): number {
  return names.reduce((sum, name) => sum + bytesOfPart(name), nodeBytes);
}

function digestOfNode({ size, bytes }: StreamNode): number {
  return combine(size, bytes);
}

export class StreamNodes {
  /** How many entries the nodes hold together. */
  entryCount = 0;
  usedBytes = 0;
  digest = 0;
  readonly #nodes: Sequence<Held>;

  constructor(nodes = new Sequence<Held>()) {
    this.#nodes = nodes;
  }

  get size(): number {
    return this.#nodes.size;
  }

  /** Only this node can be empty. See `removeFirst`. */
  get first(): StreamNode | undefined {
    return this.#nodes.at(0)?.node;
  }

  *parts(): Iterable<readonly StreamNode[]> {
    for (const part of this.#nodes.parts()) yield part.map(({ node }) => node);
  }

  fork(): StreamNodes {
    const copy = new StreamNodes(this.#nodes.fork());
    copy.entryCount = this.entryCount;
    copy.usedBytes = this.usedBytes;
    copy.digest = this.digest;
    return copy;
  }

  /** Returns the node of an entry that exists. */
  holding(id: bigint): StreamNode {
    return (this.#nodes.at(this.#positionOf(id)) as Held).node;
  }

  append(entry: StreamEntry, totals: EntryTotals): void {
    const position = this.size - 1;
    const last = this.#nodes.at(position);
    // XSETID may have moved an empty stream back, and the nodes must stay in the order of their IDs.
    const isOutdated = last !== undefined && entry.id <= last.node.firstId;
    if (isOutdated) this.#remove(position, last);
    const node = last && !isOutdated ? withEntry(last.node, entry) : null;
    if (last && node) this.#replace(position, last, { node, totals: added(last.totals, totals) });
    else this.push(nodeOf(entry), totals);
  }

  push(node: StreamNode, totals: EntryTotals): void {
    this.#nodes.insert(this.size, { node, totals });
    this.usedBytes += bytesOf(node);
    this.#count(node, 1);
  }

  /** Takes an entry that exists out of its node, and removes the node with its last entry. */
  delete(id: bigint, totals: EntryTotals): void {
    const position = this.#positionOf(id);
    const held = this.#nodes.at(position) as Held;
    if (held.node.size === 1) this.#remove(position, held);
    else this.#shrink(position, held, 1, totals);
  }

  /**
   * Takes the oldest `count` entries out of their nodes, and returns their totals. `totalsOfLast` must give those of the
   * last few of them. As in Redis, a node that loses all its entries stays if a deleted one had an ID from `keptId` on.
   */
  removeFirst(
    count: number,
    keptId: bigint,
    totalsOfLast: (count: number) => EntryTotals,
  ): EntryTotals {
    let left = count;
    let removed = noEntries;
    for (let held = this.#nodes.at(0); held; held = this.#nodes.at(0)) {
      const { size, lastId } = held.node;
      if (size > left || (size === left && lastId >= keptId)) {
        if (left === 0) break;
        const rest = totalsOfLast(left);
        this.#shrink(0, held, left, rest);
        return added(removed, rest);
      }
      left -= size;
      removed = added(removed, held.totals);
      this.#remove(0, held);
    }
    return removed;
  }

  #positionOf(id: bigint): number {
    return this.#nodes.countBefore(({ node }) => node.firstId <= id) - 1;
  }

  #shrink(position: number, held: Held, count: number, totals: EntryTotals): void {
    const node = { ...held.node, size: held.node.size - count };
    this.#replace(position, held, { node, totals: added(held.totals, totals, -1) });
  }

  #replace(position: number, before: Held, after: Held): void {
    this.#nodes.replace(position, after);
    this.#count(before.node, -1);
    this.#count(after.node, 1);
  }

  #remove(position: number, { node }: Held): void {
    this.#nodes.remove(position);
    this.usedBytes -= bytesOf(node);
    this.#count(node, -1);
  }

  #count(node: StreamNode, sign: 1 | -1): void {
    this.entryCount += sign * node.size;
    this.digest = (this.digest + sign * digestOfNode(node)) | 0;
  }
}
