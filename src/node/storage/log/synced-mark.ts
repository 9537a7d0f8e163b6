/**
 * The file `synced.mark` records how far the log and the database have been synced. Without it, a log that has lost its
 * last records would look like one that simply ended there in a crash.
 *
 * The mark is written after each sync and before the write is acknowledged, but is itself synced only once a
 * second, and after each batch. It is therefore exact after a process crash, may lack records after a power loss, and
 * is never ahead. Its counts never decrease, so it remains a valid lower bound after a release that ignores it has used
 * the data. It holds no node state, so a missing or damaged mark is ignored.
 *
 * The mark also shows whether a store's folder is still the one that it opened. The file is always open, so no other
 * file can get its inode number, and its content changes with every write, so an older copy differs from it.
 *
 * The node cannot check this before LevelDB's background compactions, but those run only after a start or a snapshot.
 *
 * An extra sync for every write would double the wait for the disk. The mark is a separate file so that damage to a
 * segment cannot destroy both the records and their count.
 */

import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32c } from '../../../core/base/index.ts';
import { privateMode, syncFolder } from '../../platform/index.ts';
import { dataRemoved } from '../data-errors.ts';
import { BlockingFile, type PlaceCheck } from '../files/blocking-file.ts';
import { exists } from '../files/exists.ts';

export const markName = 'synced.mark';

/** Lower bounds on how many log records and LevelDB batches have been synced to disk. */
export interface Synced {
  readonly records: number;
  readonly batches: number;
  /** The segment files numbered `firstFullSize` to `lastSegment` are known to have their full preallocated size. */
  readonly firstFullSize: number;
  readonly lastSegment: number;
}

export const nothingSynced: Synced = { records: 0, batches: 0, firstFullSize: 1, lastSegment: 0 };

/** Offsets in synced.mark (little-endian): the store's magic number, the `Synced` fields as doubles, a CRC-32C. */
const recordsAt = 4;
const batchesAt = 12;
const firstFullSizeAt = 20;
const lastSegmentAt = 28;
const checksumAt = 36;
const markBytes = 40;

/** The delay between writing synced.mark and syncing it. */
const syncDelayMs = 1000;

/** Reads synced.mark in `location`. Returns `nothingSynced` if it is missing, damaged or from another store. */
export async function readSynced(location: string, storeMark?: number): Promise<Synced> {
  const bytes = await readFile(join(location, markName)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return Buffer.alloc(0);
    throw error;
  });
  if (bytes.length < markBytes) return nothingSynced;
  if (storeMark !== undefined && bytes.readUInt32LE(0) !== storeMark) return nothingSynced;
  if (bytes.readUInt32LE(checksumAt) !== crc32c(bytes, 0, checksumAt)) return nothingSynced;
  return {
    records: bytes.readDoubleLE(recordsAt),
    batches: bytes.readDoubleLE(batchesAt),
    firstFullSize: bytes.readDoubleLE(firstFullSizeAt),
    lastSegment: bytes.readDoubleLE(lastSegmentAt),
  };
}

/** Records in synced.mark how far the log is synced. Write errors are ignored: a stale or missing file is harmless. */
export class SyncedMark {
  readonly #file: BlockingFile;
  readonly #bytes = Buffer.alloc(markBytes);
  /** Buffer's own methods for numbers check their arguments in JavaScript, which costs more than the write. */
  readonly #view = new DataView(this.#bytes.buffer, this.#bytes.byteOffset, markBytes);
  readonly #found = Buffer.alloc(markBytes);
  /** True if the file is known to hold `#bytes`. */
  #isWritten = false;
  #timer: NodeJS.Timeout | null = null;

  /** Opens the file, or creates it durably. */
  constructor(location: string, storeMark: number) {
    const path = join(location, markName);
    if (!exists(path)) {
      writeFileSync(path, '', { flag: 'a', mode: privateMode });
      syncFolder(location);
    }
    this.#file = new BlockingFile(path, 'r+');
    this.#file.open();
    this.#bytes.writeUInt32LE(storeMark);
  }

  /** @throws {LetoError} LETO_DISK_FAILED if the folder was deleted, moved, replaced or copied over */
  readonly checkPlace: PlaceCheck = () => {
    if (this.#file.isRemoved) throw dataRemoved(this.#file.path);
    this.checkContent();
  };

  /**
   * The part of `checkPlace` that a write to an open file needs, which is cheap enough for every write. Only a copy
   * over the old files shares their inodes, and can be reached through our descriptors.
   * @throws {LetoError} LETO_DISK_FAILED
   */
  checkContent(): void {
    if (!this.#isWritten) return;
    try {
      this.#file.read(this.#found, 0);
    } catch {
      // A read error says nothing about whose file it is.
      return;
    }
    if (!this.#found.equals(this.#bytes)) throw dataRemoved(this.#file.path);
  }

  /** Writes the given counts to synced.mark. Everything that they count must already be durable. */
  write({ records, batches, firstFullSize, lastSegment }: Synced): void {
    const bytes = this.#bytes;
    this.#view.setFloat64(recordsAt, records, true);
    this.#view.setFloat64(batchesAt, batches, true);
    this.#view.setFloat64(firstFullSizeAt, firstFullSize, true);
    this.#view.setFloat64(lastSegmentAt, lastSegment, true);
    this.#view.setUint32(checksumAt, crc32c(bytes, 0, checksumAt), true);
    try {
      this.#file.write(bytes, 0);
      this.#isWritten = true;
    } catch {
      this.#isWritten = false;
      return;
    }
    this.#timer ??= setTimeout(() => this.sync(), syncDelayMs).unref();
  }

  close(): void {
    this.sync();
    this.#file.close();
  }

  /** Syncs the latest counts now, instead of within a second. */
  sync(): void {
    if (!this.#timer) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    try {
      this.#file.sync();
    } catch {
      // The mark stays a valid lower bound.
    }
  }
}
