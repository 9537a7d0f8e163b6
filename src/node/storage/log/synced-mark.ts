/**
 * The file `synced.mark`, which says how far the log and the database were synced. Without it, a log that has lost its
 * last records looks like one that a crash has ended there.
 *
 * The mark is written after each sync and before the write is confirmed, but is itself synced only in the background.
 * So it is exact after the death of a process, may lag after a power loss, and never leads. Its counts never decrease,
 * so it stays true when a release that ignores it has used the data. It holds none of the node's state: a mark that is
 * missing or damaged only proves nothing.
 * Reasons: docs/internals/design.md#the-synced-mark
 */

import { closeSync, constants, openSync, writeSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32c } from '../../../core/base/index.js';
import { syncFolder } from '../../platform/index.js';
import { fileMode, syncFileData } from '../files/durable-file.js';
import { exists } from '../files/exists.js';

export const markName = 'synced.mark';

/** What is on the disk at least. */
export interface Synced {
  readonly records: number;
  readonly batches: number;
  /** The segments with these numbers, and all between them, have their full size (`segmentBytesOf`). */
  readonly firstFullSize: number;
  readonly lastSegment: number;
}

export const nothingSynced: Synced = { records: 0, batches: 0, firstFullSize: 1, lastSegment: 0 };

/** The file holds the mark of its store, the four numbers as doubles, and the CRC-32C of these; all little-endian. */
const recordsAt = 4;
const batchesAt = 12;
const firstFullSizeAt = 20;
const lastSegmentAt = 28;
const checksumAt = 36;
const markBytes = 40;

/** The time from a write of the mark to its sync. */
const syncDelayMs = 1000;

/** Reads the mark of the store at `location`, whose records begin with `storeMark`. */
export async function readSynced(location: string, storeMark: number): Promise<Synced> {
  const bytes = await readFile(join(location, markName)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return Buffer.alloc(0);
    throw error;
  });
  if (bytes.length < markBytes || bytes.readUInt32LE(0) !== storeMark) return nothingSynced;
  if (bytes.readUInt32LE(checksumAt) !== crc32c(bytes, 0, checksumAt)) return nothingSynced;
  return {
    records: bytes.readDoubleLE(recordsAt),
    batches: bytes.readDoubleLE(batchesAt),
    firstFullSize: bytes.readDoubleLE(firstFullSizeAt),
    lastSegment: bytes.readDoubleLE(lastSegmentAt),
  };
}

/** Writes the mark of an open store. A failure leaves an older mark or none, so it fails no write of the node. */
export class SyncedMark {
  readonly #bytes = Buffer.alloc(markBytes);
  readonly #path: string;
  #fd: number | null;
  #timer: NodeJS.Timeout | null = null;
  #syncing: Promise<void> | null = null;

  /** Opens the file, or creates it. */
  constructor(location: string, storeMark: number) {
    this.#path = join(location, markName);
    this.#fd = openSync(this.#path, constants.O_RDWR | constants.O_CREAT, fileMode);
    this.#bytes.writeUInt32LE(storeMark);
  }

  /** As the constructor, and makes the name of the file durable. */
  static async open(location: string, storeMark: number): Promise<SyncedMark> {
    const isNew = !exists(join(location, markName));
    const mark = new SyncedMark(location, storeMark);
    if (!isNew) return mark;
    await syncFolder(location).catch(async (error) => {
      await mark.close();
      throw error;
    });
    return mark;
  }

  /** All that `synced` counts must be durable. */
  write({ records, batches, firstFullSize, lastSegment }: Synced): void {
    if (this.#fd === null) return;
    const bytes = this.#bytes;
    bytes.writeDoubleLE(records, recordsAt);
    bytes.writeDoubleLE(batches, batchesAt);
    bytes.writeDoubleLE(firstFullSize, firstFullSizeAt);
    bytes.writeDoubleLE(lastSegment, lastSegmentAt);
    bytes.writeUInt32LE(crc32c(bytes, 0, checksumAt), checksumAt);
    try {
      writeSync(this.#fd, bytes, 0, markBytes, 0);
    } catch {
      return;
    }
    this.#scheduleSync();
  }

  async close(): Promise<void> {
    const fd = this.#fd;
    if (fd === null) return;
    this.#fd = null;
    if (this.#timer) clearTimeout(this.#timer);
    await this.#syncing;
    if (this.#timer) await syncFileData({ fd }).catch(() => {});
    closeSync(fd);
  }

  #scheduleSync(): void {
    this.#timer ??= setTimeout(() => this.#sync(), syncDelayMs).unref();
  }

  #sync(): void {
    this.#timer = null;
    if (this.#syncing) this.#scheduleSync();
    if (this.#syncing || this.#fd === null) return;
    const end = () => {
      this.#syncing = null;
    };
    this.#syncing = this.#syncApart().then(end, end);
  }

  /** On Windows, a write would wait for a sync through the same descriptor. */
  async #syncApart(): Promise<void> {
    const fd = openSync(this.#path, 'r+');
    await syncFileData({ fd }).finally(() => closeSync(fd));
  }
}
