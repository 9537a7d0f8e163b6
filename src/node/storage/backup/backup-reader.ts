/** Reads a backup file chunk by chunk, verifying its checksums. */

import { type FileHandle, open } from 'node:fs/promises';
import { crc32c } from '../../../core/base/index.ts';
import type { SnapshotChunk } from '../../../core/raft/index.ts';
import { orUnreadable, readPart } from '../../platform/index.ts';
import {
  type BackupHeader,
  chunkHeadBytes,
  damagedBackup,
  decodeChunkHead,
  decodeHeader,
  headerBytesMax,
} from './backup-format.ts';

export class BackupReader {
  readonly header: BackupHeader;
  readonly #path: string;
  readonly #file: FileHandle;
  readonly #headerBytes: number;

  private constructor(path: string, file: FileHandle, header: BackupHeader, headerBytes: number) {
    this.#path = path;
    this.#file = file;
    this.header = header;
    this.#headerBytes = headerBytes;
  }

  /** @throws {LetoError} LETO_FILE_UNREADABLE; LETO_DATA_FOREIGN or LETO_DATA_DAMAGED for a bad backup header */
  static async open(path: string): Promise<BackupReader> {
    const file = await orUnreadable(path, open(path, 'r'));
    try {
      const start = await readPart(path, file, 0, headerBytesMax);
      return new BackupReader(path, file, decodeHeader(path, start), start.indexOf('\n') + 1);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /**
   * Yields the chunks in order. Once the last chunk is yielded, the whole file has been verified.
   * @throws {LetoError} LETO_DATA_DAMAGED
   */
  async *chunks(): AsyncGenerator<SnapshotChunk, void> {
    let position = this.#headerBytes;
    let previous = 0;
    for (let number = 0; ; number += 1) {
      const head = decodeChunkHead(await this.#readWhole(position, chunkHeadBytes));
      if (!head) throw damagedBackup(this.#path, `chunk ${number} has no valid length`);
      const { length, checksum, isLast } = head;
      const bytes = await this.#readWhole(position + chunkHeadBytes, length);
      if (crc32c(bytes, 0, length, previous) !== checksum)
        throw damagedBackup(this.#path, `the checksum of chunk ${number} is wrong`);
      position += chunkHeadBytes + length;
      previous = checksum;
      if (isLast && (await readPart(this.#path, this.#file, position, 1)).length > 0)
        throw damagedBackup(this.#path, 'bytes follow its end');
      yield { number, data: bytes.toString('latin1'), checksum, isLast };
      if (isLast) return;
    }
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  async #readWhole(position: number, length: number): Promise<Buffer> {
    const bytes = await readPart(this.#path, this.#file, position, length);
    if (bytes.length < length) throw damagedBackup(this.#path, 'its end is missing');
    return bytes;
  }
}
