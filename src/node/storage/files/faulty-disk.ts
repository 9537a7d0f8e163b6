/**
 * A fault-injection layer (`DiskFault`) between a store and its log segments, snapshot files and LevelDB database. Real
 * errors pass through, and disk-store.ts handles both kinds alike.
 */

import { readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { type DiskFault, diskErrorTexts } from '../../../core/control/index.ts';
import { isFlushing } from '../../platform/index.ts';
import type { BatchOperation, Database } from '../leveldb/database.ts';
import { logsFrom, restoreLogs } from '../leveldb/log-link.ts';
import type { BlockingFile, PlaceCheck } from './blocking-file.ts';
import { waitOutShortage } from './descriptor-shortage.ts';

/** How many bytes a disk that fakes fsync (the `lying` fault) buffers in memory before it really writes them. */
const unsyncedBytesMax = 64 * 1024 * 1024;

/** A write to a file: a log record, or part of a snapshot. */
export interface AppendChange {
  readonly type: 'append';
  readonly file: BlockingFile;
  readonly position: number;
  /** May point into a reused buffer, so it is valid only until the next log record is encoded. */
  readonly bytes: Uint8Array;
  /** True for a segment's final write, after which the file can be closed. */
  readonly isSeal?: boolean;
}

export type DiskChange =
  AppendChange | { readonly type: 'batch'; readonly operations: readonly BatchOperation[] };

/**
 * Reads and writes subject to the current fault. After a failed write, real or simulated, the disk's contents are
 * unknown.
 */
export class FaultyDisk {
  readonly #database: Database;
  readonly #checkPlace: PlaceCheck | undefined;
  #fault: DiskFault = { type: 'ok' };
  #delayController = new AbortController();
  /** Writes that were acknowledged but only buffered, in order, while faking fsync. Reads see them. */
  #unsynced: DiskChange[] = [];
  #unsyncedBytes = 0;
  /** Called when a write has to wait because the process has run out of file descriptors. */
  onShortage: () => void = () => {};

  constructor(database: Database, checkPlace?: PlaceCheck) {
    this.#database = database;
    this.#checkPlace = checkPlace;
  }

  /** Sets the fault for subsequent writes. A write being delayed by the `slow` fault proceeds immediately. */
  setFault(fault: DiskFault): void {
    this.#fault = fault;
    this.#delayController.abort();
    this.#delayController = new AbortController();
  }

  /** True if the disk has faked an fsync (the `lying` fault) for writes that are still only in memory. */
  get hasUnsynced(): boolean {
    return this.#unsynced.length > 0;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    for (const change of [...this.#unsynced].reverse()) {
      if (change.type !== 'batch') continue;
      const operation = change.operations.findLast((each) => Buffer.compare(each.key, key) === 0);
      if (operation) return operation.type === 'put' ? operation.value : undefined;
    }
    return this.#database.getSync(key);
  }

  read(file: BlockingFile, position: number, length: number): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(length);
    file.read(bytes, position);
    for (const change of this.#unsynced) {
      if (change.type === 'append' && change.file === file) overlay(bytes, position, change);
    }
    return bytes;
  }

  /** Resolves after the delay of the `slow` fault. Each of Raft's writes waits once, however many files it changes. */
  async wait(): Promise<void> {
    if (this.#fault.type !== 'slow') return;
    const { signal } = this.#delayController;
    await delay(this.#fault.delayMs, undefined, { signal }).catch(() => {});
  }

  /** Writes and syncs the changes in order. With the `lying` fault, it only buffers them. */
  async write(changes: readonly DiskChange[]): Promise<void> {
    const { type } = this.#fault;
    // Errors use the OS's wording, so that they read like real faults.
    if (type === 'full' || type === 'failing') throw new Error(diskErrorTexts[type]);
    if (type !== 'lying') {
      if (this.hasUnsynced) await this.flush();
      await this.#carryOut(changes);
      return;
    }
    for (const change of changes) this.#unsynced.push(toKept(change));
    this.#unsyncedBytes += changes.reduce((sum, change) => sum + bytesOf(change), 0);
    if (this.#unsyncedBytes > unsyncedBytesMax) await this.flush();
  }

  /** Writes and syncs the changes that were only buffered while the disk faked fsync. */
  async flush(): Promise<void> {
    if (this.#unsynced.length === 0) return;
    await this.#carryOut(this.#unsynced);
    this.discardUnsynced();
  }

  /** Drops the changes that were only buffered while the disk faked fsync. Returns false if there are none. */
  discardUnsynced(): boolean {
    const { length } = this.#unsynced;
    this.#unsynced = [];
    this.#unsyncedBytes = 0;
    return length > 0;
  }

  /** Writes the changes. Consecutive appends to the same file share one sync. */
  async #carryOut(changes: readonly DiskChange[]): Promise<void> {
    for (const [at, change] of changes.entries()) {
      if (change.type === 'batch') {
        await writeSyncedBatch(
          this.#database,
          change.operations,
          this.onShortage,
          this.#checkPlace,
        );
        continue;
      }
      const { file, position, bytes } = change;
      // The first write to a file has to open it. If no file descriptor is free, it is safe to wait and retry.
      await waitOutShortage(async () => file.write(bytes, position), this.onShortage);
      const next = changes[at + 1];
      if (next?.type === 'append' && next.file === file) continue;
      file.sync();
      if (change.isSeal) file.close();
    }
  }
}

function toKept(change: DiskChange): DiskChange {
  return change.type === 'append' ? { ...change, bytes: new Uint8Array(change.bytes) } : change;
}

function bytesOf(change: DiskChange): number {
  if (change.type === 'append') return change.bytes.length;
  const parts = change.operations.map((each) => (each.type === 'put' ? each.value : each.key));
  return parts.reduce((sum, { length }) => sum + length, 0);
}

/** Copies the overlapping part of a buffered write into `bytes`, which were read from file offset `from`. */
function overlay(bytes: Uint8Array, from: number, record: AppendChange): void {
  const at = record.position - from;
  const skipped = Math.max(0, -at);
  const part = record.bytes.subarray(skipped, Math.max(skipped, bytes.length - at));
  if (part.length > 0) bytes.set(part, at + skipped);
}

/**
 * Writes and syncs one atomic batch, retrying while file descriptors are exhausted; `onShortage` is called if it has to
 * wait. A retry reopens the database, because LevelDB may refuse all writes after a failed one. The failed attempt may
 * have been applied, but repeating it is idempotent.
 */
export async function writeSyncedBatch(
  database: Database,
  operations: readonly BatchOperation[],
  onShortage: () => void,
  checkPlace?: PlaceCheck,
): Promise<void> {
  let hasFailed = false;
  const write = async () => {
    // LevelDB creates and deletes files by path when it is opened, and when a batch fills its log.
    checkPlace?.();
    if (hasFailed) {
      await database.close();
      restoreLogs(database.location, logsFrom(0, readdirSync(database.location)).slice(-1));
      await database.open();
    }
    hasFailed = true;
    await database.batch([...operations], { sync: isFlushing() });
  };
  await waitOutShortage(write, onShortage);
}
