/** The `--ready-file` of `up`, which scripts wait for. It appears when the cluster is ready, and is deleted at exit. */

import { existsSync, statSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import type { LetoError } from '../../../../core/base/index.ts';
import type { Status } from '../../../../core/control/index.ts';
import {
  checkPathNames,
  deleteFileSync,
  isDevice,
  privateMode,
  renamePath,
  renamePathSync,
  unwritableError,
  writeToDevice,
} from '../../../../node/platform/index.ts';

export class ReadyFile {
  readonly #path: string;
  readonly #isDevice: boolean;

  /**
   * Renames an existing file out of the way, so that scripts do not mistake it for this cluster's.
   * @throws {LetoError} LETO_DATA_UNWRITABLE
   */
  constructor(path: string) {
    this.#path = path;
    this.#isDevice = isDevice(path);
    if (this.#isDevice) return;
    try {
      checkPathNames(path);
      const found = statSync(path, { throwIfNoEntry: false });
      if (found?.isDirectory()) throw new Error('it is a folder');
      // One that a crash has left would keep its mode.
      deleteFileSync(this.#newPath);
      writeFileSync(this.#newPath, '', { mode: privateMode });
      if (found) renamePathSync(path, this.#oldPath);
    } catch (error) {
      throw this.#unwritable(error);
    }
  }

  /**
   * Writes the file atomically, because scripts read it as soon as it appears.
   * @throws {LetoError} LETO_DATA_UNWRITABLE
   */
  async write(status: Status): Promise<void> {
    const text = `${JSON.stringify(status)}\n`;
    try {
      if (this.#isDevice) return await writeToDevice(this.#path, text);
      await writeFile(this.#newPath, text);
      await renamePath(this.#newPath, this.#path);
    } catch (error) {
      throw this.#unwritable(error);
    }
  }

  /** Deletes the file. If the cluster never started, restores the file that was there before. */
  end(hasStarted: boolean): void {
    if (this.#isDevice) return;
    deleteFileSync(this.#newPath);
    deleteFileSync(this.#path);
    if (hasStarted) deleteFileSync(this.#oldPath);
    else if (existsSync(this.#oldPath)) renamePathSync(this.#oldPath, this.#path);
  }

  #unwritable(error: unknown): LetoError {
    return unwritableError(`write to ${this.#path}`, error, 'choose another --ready-file');
  }

  get #newPath(): string {
    return `${this.#path}.new`;
  }

  get #oldPath(): string {
    return `${this.#path}.old`;
  }
}
