/**
 * The list of the chunks in both slots, without their bytes. It decides where each chunk goes: to the
 * database, or to the file of its slot (chunk-files.ts). It writes nothing itself.
 */

import { type BatchOperation, chunkKey, type Slot } from '../leveldb/database.js';
import { chunkLengthBytes, type FiledChunk } from './chunk-files.js';
import type { EncodedSnapshotChunk } from './snapshot-chunk.js';

/**
 * The database takes the chunks of a snapshot until it holds this much. LevelDB writes every byte several times,
 * and holds up the log for as long as it is behind with that.
 */
export const databaseBytesMax = 256 * 1024;

/** What a write of chunks changes. The files come first, since the batch may put them into force. */
export interface SlotChanges {
  readonly filed: FiledChunk[];
  readonly operations: BatchOperation[];
}

/** A chunk that is on the disk. */
export interface StoredChunk {
  /** The length of the chunk. */
  readonly bytes: number;
  /** The CRC-32C of all chunks up to and including this one. */
  readonly checksum: number;
  /** Its position in the file of its slot. Null when it is in the database. */
  readonly position: number | null;
}

/** Tracks the chunks of the snapshot in force, and the staged ones of the next snapshot. */
export class SnapshotSlots {
  #slot: Slot;
  #installedChunks: readonly StoredChunk[];
  #stagedChunks: StoredChunk[] = [];

  constructor(slot: Slot, installedChunks: readonly StoredChunk[]) {
    this.#slot = slot;
    this.#installedChunks = installedChunks;
  }

  /** The slot of the snapshot in force. */
  get slot(): Slot {
    return this.#slot;
  }

  get installedChunks(): readonly StoredChunk[] {
    return this.#installedChunks;
  }

  get stagedChunks(): readonly StoredChunk[] {
    return this.#stagedChunks;
  }

  /** Adds a chunk to the staged snapshot. Number 0 begins a new one and drops the staged chunks. */
  stage(
    { number, bytes, checksum }: EncodedSnapshotChunk,
    { filed, operations }: SlotChanges,
  ): void {
    const slot = otherSlot(this.#slot);
    if (number === 0) deleteChunks(slot, this.#stagedChunks.splice(0), operations);
    const position = positionAfter(this.#stagedChunks);
    this.#stagedChunks.push({ bytes: bytes.length, checksum, position });
    if (position === null)
      operations.push({ type: 'put', key: chunkKey({ slot, number }), value: bytes });
    else filed.push({ slot, position, bytes });
  }

  /** Replaces the snapshot in force by the staged one. */
  install({ operations }: SlotChanges): void {
    deleteChunks(this.#slot, this.#installedChunks, operations);
    this.#slot = otherSlot(this.#slot);
    this.#installedChunks = this.#stagedChunks;
    this.#stagedChunks = [];
  }
}

export function otherSlot(slot: Slot): Slot {
  return slot === 0 ? 1 : 0;
}

/** Returns how much of its file a snapshot takes. */
export function filedBytesOf(chunks: readonly StoredChunk[]): number {
  const last = chunks.at(-1);
  return last && last.position !== null ? last.position + last.bytes : 0;
}

/** Returns the `position` of the chunk that follows these. */
function positionAfter(chunks: readonly StoredChunk[]): number | null {
  const end = filedBytesOf(chunks);
  const isSmall = end === 0 && chunks.reduce((sum, { bytes }) => sum + bytes, 0) < databaseBytesMax;
  return isSmall ? null : end + chunkLengthBytes;
}

function deleteChunks(
  slot: Slot,
  chunks: readonly StoredChunk[],
  operations: BatchOperation[],
): void {
  for (const [number, { position }] of chunks.entries())
    if (position === null) operations.push({ type: 'del', key: chunkKey({ slot, number }) });
}
