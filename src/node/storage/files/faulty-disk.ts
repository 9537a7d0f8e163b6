/**
 * The layer between a store and its files that simulates the faults of a disk (`DiskFault`): the
 * segments of the log, the files of snapshots and the LevelDB database. Real faults pass through it; disk-store.ts handles
 * both alike.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { type DiskFault, diskErrorTexts } from '../../../core/control/index.js';
import type { BatchOperation, Database } from '../leveldb/database.js';
import { writeSyncedBatch } from '../leveldb/synced-batch.js';
import type { BlockingFile } from './blocking-file.js';
import { waitOutShortage } from './descriptor-shortage.js';

/** The size of a lying disk's cache. When it is full, the disk must write after all. */
const unsyncedBytesMax = 64 * 1024 * 1024;

/** A record for the log, or a part of a snapshot for its file. */
export interface AppendChange {
  readonly type: 'append';
  readonly file: BlockingFile;
  readonly position: number;
  /** They are valid until the log makes its next record. */
  readonly bytes: Uint8Array;
  /** True for the last write to a segment: the log never returns to it. */
  readonly isSeal?: boolean;
}

export type DiskChange =
  | AppendChange
  | { readonly type: 'batch'; readonly operations: readonly BatchOperation[] };

/**
 * Reads and writes with the fault that is set. After a failed write, real or simulated, the content
 * of the disk is unknown.
 */
export class FaultyDisk {
  readonly #database: Database;
  #fault: DiskFault = { type: 'ok' };
  #delayController = new AbortController();
  /** The changes that a lying disk has confirmed but not written, in order. Reads see them. */
  #unsynced: DiskChange[] = [];
  #unsyncedBytes = 0;
  /** Called when a write waits for file descriptors. */
  onShortage: () => void = () => {};

  constructor(database: Database) {
    this.#database = database;
  }

  /** Sets the fault of the next writes. A write that waits on a slow disk proceeds at once. */
  setFault(fault: DiskFault): void {
    this.#fault = fault;
    this.#delayController.abort();
    this.#delayController = new AbortController();
  }

  /** True while a lying disk holds writes that it has not written. */
  get hasUnsynced(): boolean {
    return this.#unsynced.length > 0;
  }

  /** True when a write may go straight to its file. */
  get isHealthy(): boolean {
    return this.#fault.type === 'ok' && !this.hasUnsynced;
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

  /** Makes changes in their order, each synced before the next one, unless the disk lies. */
  async write(changes: readonly DiskChange[]): Promise<void> {
    if (this.#fault.type !== 'ok') await this.#simulateFault();
    if (this.#fault.type !== 'lying') {
      await this.flush();
      await this.#carryOut(changes);
      return;
    }
    for (const change of changes) this.#unsynced.push(toKept(change));
    this.#unsyncedBytes += changes.reduce((sum, change) => sum + bytesOf(change), 0);
    if (this.#unsyncedBytes > unsyncedBytesMax) await this.flush();
  }

  /** Writes and syncs the changes that are held in memory. */
  async flush(): Promise<void> {
    if (this.#unsynced.length === 0) return;
    await this.#carryOut(this.#unsynced);
    this.discardUnsynced();
  }

  /** Drops the changes that are held in memory. Returns false when there are none. */
  discardUnsynced(): boolean {
    const { length } = this.#unsynced;
    this.#unsynced = [];
    this.#unsyncedBytes = 0;
    return length > 0;
  }

  /** Throws with the texts of the system, so that messages match those of a real fault. */
  async #simulateFault(): Promise<void> {
    const fault = this.#fault;
    if (fault.type === 'full' || fault.type === 'failing')
      throw new Error(diskErrorTexts[fault.type]);
    if (fault.type !== 'slow') return;
    const { signal } = this.#delayController;
    await delay(fault.delayMs, undefined, { signal }).catch(() => {});
  }

  /** Records that follow each other in one file share a sync. */
  async #carryOut(changes: readonly DiskChange[]): Promise<void> {
    for (const [at, change] of changes.entries()) {
      if (change.type === 'batch') {
        await writeSyncedBatch(this.#database, change.operations, this.onShortage);
        continue;
      }
      const { file, position, bytes } = change;
      // The first write to a segment opens it. To write again what was written changes nothing.
      await waitOutShortage(async () => file.write(bytes, position), this.onShortage);
      const next = changes[at + 1];
      if (next?.type === 'append' && next.file === file) continue;
      await file.sync();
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

/** Copies the part of a held record that falls into `bytes`, which begin at `from` in the file. */
function overlay(bytes: Uint8Array, from: number, record: AppendChange): void {
  const at = record.position - from;
  const skipped = Math.max(0, -at);
  const part = record.bytes.subarray(skipped, Math.max(skipped, bytes.length - at));
  if (part.length > 0) bytes.set(part, at + skipped);
}
