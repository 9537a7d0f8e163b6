/**
 * Tells the nodes which of their connections come from a primary port with `keepConnections`, so that a node that stops
 * leading leaves them open. The port cannot say so on the connection itself, which may be encrypted.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import { portMax } from '../setup/address.ts';

export class ConnectionMarks {
  readonly memory: SharedMemory;
  /** For each port from which a connection may come, one bit for each node. */
  readonly #bits: Uint16Array;

  constructor(memory = newSharedMemory((portMax + 1) * Uint16Array.BYTES_PER_ELEMENT)) {
    this.memory = memory;
    this.#bits = new Uint16Array(memory);
  }

  add(node: NodeId, fromPort: number): void {
    Atomics.or(this.#bits, fromPort, bitOf(node));
  }

  delete(node: NodeId, fromPort: number): void {
    Atomics.and(this.#bits, fromPort, ~bitOf(node));
  }

  has(node: NodeId, fromPort: number): boolean {
    return (Atomics.load(this.#bits, fromPort) & bitOf(node)) !== 0;
  }
}

function bitOf(node: NodeId): number {
  return 1 << Number(node.slice(1));
}
