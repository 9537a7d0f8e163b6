/** The nodes in which Redis would keep a stream's entries (stream-node.ts), oldest first. */

import { combine } from '../hashing/digest.ts';
import { bytesOfPart } from './collection.ts';
import { Sequence } from './sequence.ts';
import { nodeOf, type StreamEntry, type StreamNode, withEntry } from './stream-node.ts';

const nodeBytes = 200;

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
  readonly #nodes: Sequence<StreamNode>;

  constructor(nodes = new Sequence<StreamNode>()) {
    this.#nodes = nodes;
  }

  get size(): number {
    return this.#nodes.size;
  }

  /** Only this node can be empty. See `removeFirst`. */
  get first(): StreamNode | undefined {
    return this.#nodes.at(0);
  }

  parts(): Iterable<readonly StreamNode[]> {
    return this.#nodes.parts();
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
    return this.#nodes.at(this.#positionOf(id)) as StreamNode;
  }

  append(entry: StreamEntry): void {
    const position = this.size - 1;
    const last = this.#nodes.at(position);
    // XSETID may have moved an empty stream back, and the nodes must stay in the order of their IDs.
    const isOutdated = last !== undefined && entry.id <= last.firstId;
    if (isOutdated) this.#remove(position, last);
    const longer = last && !isOutdated ? withEntry(last, entry) : null;
    if (last && longer) this.#replace(position, last, longer);
    else this.push(nodeOf(entry));
  }

  push(node: StreamNode): void {
    this.#nodes.insert(this.size, node);
    this.usedBytes += bytesOf(node);
    this.#count(node, 1);
  }

  /** Takes an entry that exists out of its node, and removes the node with its last entry. */
  delete(id: bigint): void {
    const position = this.#positionOf(id);
    const node = this.#nodes.at(position) as StreamNode;
    if (node.size === 1) this.#remove(position, node);
    else this.#replace(position, node, { ...node, size: node.size - 1 });
  }

  /**
   * Takes the oldest `count` entries out of their nodes. As in Redis, a node that loses all its entries stays if a
   * deleted one had an ID from `keptId` on.
   */
  removeFirst(count: number, keptId: bigint): void {
    let left = count;
    for (let node = this.first; node; node = this.first) {
      if (node.size > left || (node.size === left && node.lastId >= keptId)) {
        if (left > 0) this.#replace(0, node, { ...node, size: node.size - left });
        return;
      }
      left -= node.size;
      this.#remove(0, node);
    }
  }

  #positionOf(id: bigint): number {
    return this.#nodes.countBefore(({ firstId }) => firstId <= id) - 1;
  }

  #replace(position: number, before: StreamNode, after: StreamNode): void {
    this.#nodes.replace(position, after);
    this.#count(before, -1);
    this.#count(after, 1);
  }

  #remove(position: number, node: StreamNode): void {
    this.#nodes.remove(position);
    this.usedBytes -= bytesOf(node);
    this.#count(node, -1);
  }

  #count(node: StreamNode, sign: 1 | -1): void {
    this.entryCount += sign * node.size;
    this.digest = (this.digest + sign * digestOfNode(node)) | 0;
  }
}
