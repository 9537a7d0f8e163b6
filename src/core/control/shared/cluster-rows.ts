/**
 * One row of numbers for each node of a cluster, in memory that outlives the nodes' threads. A node
 * writes its row before the messages leave that follow from it, and the supervisor reads all rows as
 * of one instant. So a follower is never seen ahead of the leader that it follows.
 */

import { assertPresent, newSharedMemory, type SharedMemory } from '../../base/index.js';
import { type NodeId, nodeId } from '../../raft/index.js';
import { nodesMax } from '../setup/options.js';
import {
  decodeRow,
  encodeRow,
  type NodeRow,
  type NumberedRow,
  rowLengthOf,
  rowNumbersMax,
} from './node-row.js';
import { SharedNumbers } from './shared-numbers.js';

/** The memory of the rows. It can be posted to other threads. */
export type RowsMemory = SharedMemory;

/**
 * How often the rows are read again because a node wrote in between. A write takes far less time than
 * a node's turn, so that one try is nearly always enough.
 */
const triesMax = 100;

const rowBytes = SharedNumbers.bytesOf(rowNumbersMax);

/** A row as it was read. Version 0 has not been written yet. */
interface ReadRow {
  readonly version: number;
  readonly numbers: readonly number[];
}

export class ClusterRows {
  readonly memory: RowsMemory;
  readonly #rows: readonly SharedNumbers[];
  readonly #buffer = new Float64Array(rowNumbersMax);
  /** The rows as of the last instant that was read. */
  #latest: readonly ReadRow[];

  constructor(memory = newSharedMemory(nodesMax * rowBytes)) {
    this.memory = memory;
    this.#rows = Array.from(
      { length: nodesMax },
      (_, at) => new SharedNumbers(memory, at * rowBytes, rowNumbersMax),
    );
    this.#latest = this.#rows.map(() => ({ version: 0, numbers: [] }));
  }

  /** Only the thread of the node may write its row. */
  write(id: NodeId, row: NodeRow): void {
    assertPresent(this.#rows[positionOf(id)], 'a node has no row').write(encodeRow(row));
  }

  /**
   * Returns the rows that have changed since the last call, all as they were at one instant. None when
   * the nodes write so fast that no instant was caught; the next call returns them then.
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

  /** Returns the row of a node as of the last instant that was read. Null before its first one. */
  latest(id: NodeId): NodeRow | null {
    const row = this.#latest[positionOf(id)];
    return row && row.version !== 0 ? decodeRow(row.numbers) : null;
  }

  /** Returns null unless no row changed meanwhile: then all of them held at the same instant. */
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
