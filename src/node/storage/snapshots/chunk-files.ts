/**
 * Large snapshots alternate between two files, called slots. A snapshot's first few chunks are in LevelDB, and the rest
 * in its file, length-prefixed. The metadata in LevelDB has the chunk count; any bytes after that many chunks are left
 * from an older snapshot. snapshot-slots.ts decides which chunks go here, and file-version.ts detects newer formats.
 */

import { statSync, truncateSync, writeFileSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { deleteFile, privateMode, syncFolder } from '../../platform/index.ts';
import { BlockingFile, type PlaceCheck } from '../files/blocking-file.ts';
import { exists } from '../files/exists.ts';
import type { AppendChange } from '../files/faulty-disk.ts';
import type { Slot } from '../leveldb/database.ts';

/** The two files in the database folder that large snapshots are written to alternately. */
export const chunkFileNames = ['snapshot-0.chunks', 'snapshot-1.chunks'] as const;

/** The size of a chunk's length prefix. */
export const chunkLengthBytes = 4;

/** A snapshot chunk stored in a file, not in LevelDB. `position` is the offset of its data, after a length prefix. */
export interface FiledChunk {
  readonly slot: Slot;
  readonly position: number;
  readonly bytes: Uint8Array;
}

/** The two files that large snapshots alternate between. Reusing them spares fsync from allocating disk blocks. */
export class ChunkFiles {
  readonly #location: string;
  readonly #checkPlace: PlaceCheck;
  readonly #files: readonly [BlockingFile, BlockingFile];

  constructor(location: string, checkPlace: PlaceCheck) {
    const fileOf = (slot: Slot) =>
      new BlockingFile(join(location, chunkFileNames[slot]), 'r+', checkPlace);
    this.#checkPlace = checkPlace;
    this.#location = location;
    this.#files = [fileOf(0), fileOf(1)];
  }

  fileOf(slot: Slot): BlockingFile {
    return this.#files[slot];
  }

  /** Returns the writes that store a snapshot chunk. Before a file's first chunk, ensures that the file exists. */
  async prepare({ slot, position, bytes }: FiledChunk): Promise<AppendChange[]> {
    const file = this.#files[slot];
    if (position === chunkLengthBytes) {
      this.#checkPlace();
      writeFileSync(file.path, '', { flag: 'a', mode: privateMode });
      syncFolder(this.#location);
    }
    const length = Buffer.alloc(chunkLengthBytes);
    length.writeUInt32LE(bytes.length);
    return [
      { type: 'append', file, position: position - chunkLengthBytes, bytes: length },
      { type: 'append', file, position, bytes },
    ];
  }

  /**
   * Frees disk space by shrinking any snapshot file that is over twice `usedBytes`, the size that the current snapshot
   * needs. Call it only when that snapshot is durable and no other is partly written.
   */
  async trim(usedBytes: number): Promise<void> {
    for (const file of this.#files) {
      if (!exists(file.path)) continue;
      if (usedBytes === 0) {
        await this.delete(file);
      } else if (statSync(file.path).size > 2 * usedBytes) {
        this.#checkPlace();
        truncateSync(file.path, usedBytes);
      }
    }
  }

  async delete(file: BlockingFile): Promise<void> {
    file.close();
    this.#checkPlace();
    await deleteFile(file.path);
  }

  close(): void {
    for (const file of this.#files) file.close();
  }
}

/** Yields the first `count` chunks of snapshot file number `slot`, or fewer if the file is missing or too short. */
export async function* readChunkFile(
  location: string,
  slot: Slot,
  count: number,
): AsyncGenerator<FiledChunk> {
  const path = join(location, chunkFileNames[slot]);
  if (count <= 0 || !exists(path)) return;
  const { size } = await stat(path);
  // Not `await using`: see `readSegment`.
  const handle = await open(path, 'r');
  const read = async (at: number, length: number) =>
    (await handle.read(Buffer.alloc(length), 0, length, at)).buffer;
  try {
    for (let left = count, end = 0; left > 0; left -= 1) {
      const length = (await read(end, chunkLengthBytes)).readUInt32LE();
      const position = end + chunkLengthBytes;
      end = position + length;
      if (end > size) return;
      yield { slot, position, bytes: await read(position, length) };
    }
  } finally {
    await handle.close();
  }
}
