/** Checks the snapshot in a database and its file, chunk by chunk; used by verify-content.ts. */

import { crc32c } from '../../../core/base/index.ts';
import { damaged } from '../../codec/index.ts';
import { type DatabaseRecord, parseChunkKey } from '../leveldb/database.ts';
import type { SnapshotMeta } from '../leveldb/meta-record.ts';
import { chunkFileNames, readChunkFile } from '../snapshots/chunk-files.ts';
import { databaseBytesMax, type StoredChunk } from '../snapshots/snapshot-slots.ts';

/**
 * Checks that the current snapshot's chunks are consecutive, and that their count, length and checksum match the meta
 * record. `records` are the chunks in the database, in order.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
export async function verifySnapshot(
  location: string,
  meta: SnapshotMeta,
  records: readonly DatabaseRecord[],
): Promise<{ chunks: StoredChunk[]; leftovers: Uint8Array[] }> {
  const verifier = new SnapshotVerifier(meta);
  for (const [key, bytes] of records) verifier.take(key, bytes);
  await verifier.end(location);
  return { chunks: verifier.chunks, leftovers: verifier.leftovers };
}

class SnapshotVerifier {
  readonly chunks: StoredChunk[] = [];
  /** The LevelDB keys of chunks left behind by an unfinished snapshot. */
  readonly leftovers: Uint8Array[] = [];
  readonly #meta: SnapshotMeta;
  #bytes = 0;
  #checksum = 0;

  constructor(meta: SnapshotMeta) {
    this.#meta = meta;
  }

  take(key: Uint8Array, bytes: Uint8Array): void {
    const { slot, number } = parseChunkKey(key);
    if (slot !== this.#meta.slot) {
      this.leftovers.push(key);
      return;
    }
    if (number !== this.chunks.length)
      throw damaged(`its snapshot lacks chunk ${this.chunks.length}`);
    this.#add(bytes, null);
  }

  #add(bytes: Uint8Array, position: number | null): void {
    this.#checksum = crc32c(bytes, 0, bytes.length, this.#checksum);
    this.#bytes += bytes.length;
    this.chunks.push({ bytes: bytes.length, checksum: this.#checksum, position });
  }

  /** Reads the remaining chunks from the chunk file in `location`, and verifies the totals and the checksum. */
  async end(location: string): Promise<void> {
    const { chunkCount: chunks, bytes, checksum, slot } = this.#meta;
    const filedCount = chunks - this.chunks.length;
    const where =
      filedCount > 0 && this.#bytes >= databaseBytesMax
        ? ` (it goes on in ${chunkFileNames[slot]})`
        : '';
    for await (const filed of readChunkFile(location, slot, filedCount))
      this.#add(filed.bytes, filed.position);
    if (this.chunks.length !== chunks || this.#bytes !== bytes) {
      throw damaged(
        `its snapshot was written with ${bytes} bytes in ${chunks} chunks, ` +
          `but has ${this.#bytes} in ${this.chunks.length}${where}`,
      );
    }
    if (this.#checksum !== checksum) throw damaged(`the checksum of its snapshot is wrong${where}`);
  }
}
