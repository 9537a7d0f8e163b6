/** Writes an export to a temporary file, and moves it into place once it is synced and has been read back. */

import { randomBytes } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { type FileHandle, link, open } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { crc32c, LetoError } from '../../core/base/index.ts';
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
} from '../../node/platform/index.ts';
import { encodeRequest } from '../../node/resp/index.ts';
import { exportHeader, exportTrailer } from './export-format.ts';
import { ExportReader } from './export-reader.ts';
import type { CommandWords, CopyTarget } from './steps.ts';

interface ExportOptions {
  readonly replaces: boolean;
  readonly writtenBy: string;
}

export class ExportWriter implements CopyTarget {
  readonly label: string;
  readonly warnings = [];
  readonly #temporaryPath: string;
  readonly #file: FileHandle;
  readonly #options: ExportOptions;
  readonly #totals = { keys: 0, bytes: 0, checksum: 0 };

  private constructor(path: string, temporary: string, file: FileHandle, options: ExportOptions) {
    this.label = path;
    this.#temporaryPath = temporary;
    this.#file = file;
    this.#options = options;
  }

  /** @throws {LetoError} LETO_DATA_UNWRITABLE if `path` cannot be written, or exists without `options.replaces` */
  static async create(path: string, options: ExportOptions): Promise<ExportWriter> {
    if (isDevice(path))
      throw unwritable(`${path} is a device or a pipe, but an export is read back; choose a file`);
    if (existsSync(path) && statSync(path).isDirectory())
      throw unwritable(`${path} is a folder; name a file in it`);
    if (!options.replaces && existsSync(path)) throw existsAlready(path);
    const temporaryPath = `${path}.${randomBytes(4).toString('hex')}.new`;
    const file = await orUnwritable(path, () => {
      checkPathNames(path);
      return open(temporaryPath, 'wx', privateMode);
    });
    deleteAtExit(temporaryPath);
    return new ExportWriter(path, temporaryPath, file, options);
  }

  adapt(command: CommandWords): CommandWords {
    return command;
  }

  begin(): Promise<void> {
    return this.write([exportHeader(this.#options.writtenBy)]);
  }

  async write(commands: readonly CommandWords[]): Promise<void> {
    const bytes = Buffer.from(commands.map(encodeRequest).join(''), 'latin1');
    const totals = this.#totals;
    totals.keys += commands.filter(([name]) => name === 'DEL').length;
    totals.bytes += bytes.length;
    totals.checksum = crc32c(bytes, 0, bytes.length, totals.checksum);
    await orUnwritable(this.label, () => this.#file.appendFile(bytes));
  }

  async finish(): Promise<number> {
    await this.write([exportTrailer(this.#totals)]);
    await orUnwritable(this.label, () => this.#file.sync());
    await this.#file.close();
    await (await ExportReader.open(this.#temporaryPath)).close();
    await this.#publish();
    await syncFolderInPool(dirname(resolve(this.label)));
    return 0;
  }

  describeRemains(): string {
    return `${this.label} was not written`;
  }

  /** Closes the temporary file, and deletes it if it still exists. */
  async close(): Promise<void> {
    await this.#file.close().catch(() => {});
    await deleteFile(this.#temporaryPath);
    keepAtExit(this.#temporaryPath);
  }

  /** Moves the temporary file into place. If overwriting is forbidden, tries a hard link, which never overwrites. */
  async #publish(): Promise<void> {
    const path = this.label;
    try {
      if (!this.#options.replaces) return await link(this.#temporaryPath, path);
    } catch {
      if (existsSync(path)) throw existsAlready(path);
    }
    await orUnwritable(path, () => renamePath(this.#temporaryPath, path));
  }
}

function existsAlready(path: string): LetoError {
  return unwritable(`${path} exists already; choose another name, or replace it with --force`);
}

function unwritable(message: string): LetoError {
  return new LetoError('LETO_DATA_UNWRITABLE', message);
}
