/**
 * An in-memory index of the chunks of the current and the next snapshot. It decides whether a chunk goes to LevelDB or
 * to a file (chunk-files.ts), and does no I/O.
 */

import { type BatchOperation, chunkKey, type Slot } from '../leveldb/database.ts';
import { chunkLengthBytes, type FiledChunk } from './chunk-files.ts';
import type { EncodedSnapshotChunk } from './snapshot-chunk.ts';

/**
 * Only about this much of a snapshot goes to LevelDB; the rest goes to a file. LevelDB rewrites every byte several
 * times, and stalls our log writes whenever its compaction falls behind.
 */
export const databaseBytesMax = 256 * 1024;

/** The size, checksum and location of a snapshot chunk on disk. */
export interface StoredChunk {
  readonly bytes: number;
  /** The CRC-32C of all chunks up to and including this one. */
  readonly checksum: number;
  /** The chunk's offset in the snapshot's file, or null if the chunk is stored in LevelDB. */
  readonly position: number | null;
}

/** Tracks the chunks of the current snapshot, and those staged for the next one. */
export class SnapshotSlots {
  #slot: Slot;
  #installedChunks: readonly StoredChunk[];
  #stagedChunks: StoredChunk[] = [];
  /** The staged chunks for LevelDB. They wait for the installing batch, so an unfinished snapshot leaves none there. */
  #stagedPuts: BatchOperation[] = [];

  constructor(slot: Slot, installedChunks: readonly StoredChunk[]) {
    this.#slot = slot;
    this.#installedChunks = installedChunks;
  }

  /** Which of the two alternating storage locations holds the current snapshot. */
  get slot(): Slot {
    return this.#slot;
  }

  get installedChunks(): readonly StoredChunk[] {
    return this.#installedChunks;
  }

  get stagedChunks(): readonly StoredChunk[] {
    return this.#stagedChunks;
  }

  /**
   * Adds a chunk to the snapshot being written, and returns it if it belongs in the file. Chunk 0 starts a new
   * snapshot, and drops any unfinished one.
   */
  stage({ number, bytes, checksum }: EncodedSnapshotChunk): FiledChunk | null {
    const slot = otherSlot(this.#slot);
    if (number === 0) this.dropStaged();
    const position = positionAfter(this.#stagedChunks);
    this.#stagedChunks.push({ bytes: bytes.length, checksum, position });
    if (position !== null) return { slot, position, bytes };
    this.#stagedPuts.push({ type: 'put', key: chunkKey({ slot, number }), value: bytes });
    return null;
  }

  dropStaged(): void {
    this.#stagedChunks = [];
    this.#stagedPuts = [];
  }

  /** Makes the staged snapshot current. Returns the operations that replace the old one's chunks in LevelDB. */
  install(): BatchOperation[] {
    const operations = this.#stagedPuts;
    for (const [number, { position }] of this.#installedChunks.entries())
      if (position === null)
        operations.push({ type: 'del', key: chunkKey({ slot: this.#slot, number }) });
    this.#slot = otherSlot(this.#slot);
    this.#installedChunks = this.#stagedChunks;
    this.dropStaged();
    return operations;
  }
}

export function otherSlot(slot: Slot): Slot {
  return slot === 0 ? 1 : 0;
}

/** Returns how many bytes a snapshot takes up in its file, which excludes the chunks stored in LevelDB. */
export function filedBytesOf(chunks: readonly StoredChunk[]): number {
  const last = chunks.at(-1);
  return last && last.position !== null ? last.position + last.bytes : 0;
}

/** Returns the file offset for the next chunk, or null if it should go to LevelDB. */
function positionAfter(chunks: readonly StoredChunk[]): number | null {
  const end = filedBytesOf(chunks);
  const isSmall = end === 0 && chunks.reduce((sum, { bytes }) => sum + bytes, 0) < databaseBytesMax;
  return isSmall ? null : end + chunkLengthBytes;
}
