/**
 * Each node's Raft state as a row of numbers, in shared memory that outlives the node's thread. A node writes its row
 * before sending the resulting messages, and the supervisor reads a consistent snapshot of all rows. A follower
 * therefore never appears to be ahead of its leader.
 */

import { assertPresent, newSharedMemory, type SharedMemory } from '../../base/index.ts';
import { type NodeId, nodeId } from '../../raft/index.ts';
import { nodesMax } from '../setup/options.ts';
import {
  decodeRow,
  encodeRow,
  type NodeRow,
  type NumberedRow,
  rowLengthOf,
  rowNumbersMax,
} from './node-row.ts';
import { SharedNumbers } from './shared-numbers.ts';

/** The shared memory that holds every node's Raft state. It can be posted to other threads. */
export type RowsMemory = SharedMemory;

/**
 * How often to try to read all nodes' states without a node writing at the same time. Writes are brief compared with
 * the time between them, so the first attempt nearly always succeeds.
 */
const triesMax = 100;

const rowBytes = SharedNumbers.bytesOf(rowNumbersMax);

/** A local copy of one node's encoded Raft state. Version 0 means that the node has never published any. */
interface ReadRow {
  readonly version: number;
  readonly numbers: readonly number[];
}

export class ClusterRows {
  readonly memory: RowsMemory;
  readonly #rows: readonly SharedNumbers[];
  readonly #buffer = new Float64Array(rowNumbersMax);
  /** The Raft state of all nodes, as of the last consistent read of the shared memory. */
  #latest: readonly ReadRow[];

  constructor(memory = newSharedMemory(nodesMax * rowBytes)) {
    this.memory = memory;
    this.#rows = Array.from(
      { length: nodesMax },
      (_, at) => new SharedNumbers(memory, at * rowBytes, rowNumbersMax),
    );
    this.#latest = this.#rows.map(() => ({ version: 0, numbers: [] }));
  }

  /** Publishes a node's Raft state in shared memory. Only that node's thread may call this. */
  write(id: NodeId, row: NodeRow): void {
    assertPresent(this.#rows[positionOf(id)], 'a node has no row').write(encodeRow(row));
  }

  /**
   * Returns the Raft states of the nodes that changed since the last call, all as of one instant. Returns none if
   * concurrent writes disturb every attempt to read them; a later call then picks up the changes.
   */
  takeChanges(): readonly NumberedRow[] {
    for (let tries = 0; tries < triesMax; tries += 1) {
      const rows = this.#readAll();
      if (!rows) continue;
      const before = this.#latest;
      this.#latest = rows;
      return rows.flatMap((row, at) =>
        row === before[at] ? [] : [{ id: nodeId(`n${at + 1}`), numbers: row.numbers }],
      );
    }
    return [];
  }

  /** Returns a node's Raft state as `takeChanges` last read it, or null if the node had not published any. */
  latest(id: NodeId): NodeRow | null {
    const row = this.#latest[positionOf(id)];
    return row && row.version !== 0 ? decodeRow(row.numbers) : null;
  }

  /** Reads the Raft states of all nodes as of one instant. Returns null if any changed during the read. */
  #readAll(): readonly ReadRow[] | null {
    const rows: ReadRow[] = [];
    for (const [at, shared] of this.#rows.entries()) {
      const row = this.#readRow(shared, this.#latest[at]);
      if (!row) return null;
      rows.push(row);
    }
    return rows.every(({ version }, at) => version === this.#rows[at]?.version) ? rows : null;
  }

  #readRow(shared: SharedNumbers, latest: ReadRow | undefined): ReadRow | null {
    if (latest?.version === shared.version) return latest;
    const version = shared.read(this.#buffer);
    if (version === null) return null;
    return { version, numbers: [...this.#buffer.subarray(0, rowLengthOf(this.#buffer))] };
  }
}

function positionOf(id: NodeId): number {
  return Number(id.slice(1)) - 1;
}
