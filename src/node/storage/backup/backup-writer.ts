/**
 * Writes a backup to a temporary file, and moves it into place once it is complete and synced. An existing file is
 * overwritten only on request.
 */

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { type FileHandle, link, open } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { assert, LetoError } from '../../../core/base/index.ts';
import type { SnapshotChunk } from '../../../core/raft/index.ts';
import {
  checkPathNames,
  deleteAtExit,
  deleteFile,
  isDevice,
  keepAtExit,
  orUnwritable,
  privateMode,
  renamePath,
  syncFolderInPool,
} from '../../platform/index.ts';
import { type BackupHeader, encodeChunkHead, encodeHeader } from './backup-format.ts';

interface WriterOptions {
  /** True to replace a file of this name. */
  readonly replaces: boolean;
}

export class BackupWriter {
  readonly #path: string;
  readonly #temporaryPath: string;
  readonly #replaces: boolean;
  readonly #file: FileHandle;
  #position = 0;
  #isWhole = false;

  private constructor(path: string, temporaryPath: string, file: FileHandle, replaces: boolean) {
    this.#path = path;
    this.#temporaryPath = temporaryPath;
    this.#file = file;
    this.#replaces = replaces;
  }

  /** @throws {LetoError} LETO_DATA_UNWRITABLE, also when the file exists */
  static async create(path: string, { replaces }: WriterOptions): Promise<BackupWriter> {
    if (isDevice(path)) throw notFile(path);
    if (!replaces && existsSync(path)) throw fileExists(path);
    const temporaryPath = `${path}.${randomBytes(4).toString('hex')}.new`;
    const file = await orUnwritable(path, () => {
      checkPathNames(temporaryPath);
      return open(temporaryPath, 'wx', privateMode);
    });
    deleteAtExit(temporaryPath);
    return new BackupWriter(path, temporaryPath, file, replaces);
  }

  get bytes(): number {
    return this.#position;
  }

  /** Writes the header. A second call starts the file over. */
  async begin(header: BackupHeader): Promise<void> {
    await orUnwritable(this.#path, () => this.#file.truncate(0));
    this.#position = 0;
    await this.#write(Buffer.from(encodeHeader(header)));
  }

  /** Adds the next chunk, beginning with number 0. */
  async add({ data, checksum, isLast }: Omit<SnapshotChunk, 'number'>): Promise<void> {
    await this.#write(encodeChunkHead({ length: data.length, checksum, isLast }));
    await this.#write(Buffer.from(data, 'latin1'));
    this.#isWhole = isLast;
  }

  /**
   * Syncs the file and moves it into place. Call it after the last chunk. `check` is given the temporary path first,
   * and may reject to abort.
   */
  async finish(check?: (path: string) => Promise<void>): Promise<void> {
    assert(this.#isWhole, 'a backup ends without its last chunk');
    await orUnwritable(this.#path, () => this.#file.datasync());
    await this.#file.close();
    await check?.(this.#temporaryPath);
    await this.#publish();
    await syncFolderInPool(dirname(resolve(this.#path)));
  }

  /** Deletes the unfinished file. Does nothing after `finish`. */
  async discard(): Promise<void> {
    await this.#file.close().catch(() => {});
    await deleteFile(this.#temporaryPath);
    keepAtExit(this.#temporaryPath);
  }

  /** Moves the backup into place. Unless overwriting, it uses a hard link, which fails if the target now exists. */
  async #publish(): Promise<void> {
    if (!this.#replaces) {
      const refusal = await link(this.#temporaryPath, this.#path).then(
        () => null,
        (error: NodeJS.ErrnoException) => error,
      );
      if (refusal === null) return deleteFile(this.#temporaryPath);
      // Unless the link failed because the target exists, fall back to a rename: some file systems have no hard links.
      if (refusal.code === 'EEXIST' || existsSync(this.#path)) throw fileExists(this.#path);
    }
    await orUnwritable(this.#path, () => renamePath(this.#temporaryPath, this.#path));
  }

  async #write(bytes: Buffer): Promise<void> {
    // Loop because a write may be partial, for example when the disk is nearly full.
    for (let at = 0; at < bytes.length;) {
      const write = () => this.#file.write(bytes, at, bytes.length - at, this.#position);
      const { bytesWritten } = await orUnwritable(this.#path, write);
      at += bytesWritten;
      this.#position += bytesWritten;
    }
  }
}

function notFile(path: string): LetoError {
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `${path} is a device or a pipe, but a backup is read back before it counts; choose a file`,
  );
}

function fileExists(path: string): LetoError {
  return new LetoError(
    'LETO_DATA_UNWRITABLE',
    `${path} exists already, and a backup replaces no file unasked; choose another name`,
  );
}
