/**
 * A result file that a command writes after minutes of work. It is created up front, so that an unwritable path fails
 * before the work begins.
 */

import { existsSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import {
  checkPathNames,
  deleteFile,
  isDevice,
  privateMode,
  unwritableError,
  writeWhole,
} from '../../../node/platform/index.ts';

export class OutputFile {
  readonly #path: string;
  readonly #flag: string;
  #isUnused: boolean;

  private constructor(path: string, flag: string, isNew: boolean) {
    this.#path = path;
    this.#flag = flag;
    this.#isUnused = isNew;
  }

  /**
   * Checks that the file given with `flag` is writable. Existing content is kept until `write`.
   * @throws {LetoError} LETO_DATA_UNWRITABLE
   */
  static async open(path: string, flag: string): Promise<OutputFile> {
    // Skip the writability test for a pipe or device: opening and closing a pipe would send EOF to its reader.
    if (isDevice(path)) return new OutputFile(path, flag, false);
    const file = new OutputFile(path, flag, !existsSync(path));
    await file.#orExplain(touch(path));
    return file;
  }

  /** @throws {LetoError} LETO_DATA_UNWRITABLE, when the disk is full for example */
  async write(text: string): Promise<void> {
    await this.#orExplain(writeWhole(this.#path, text));
    this.#isUnused = false;
  }

  /** Deletes the file if it is new and nothing was written. */
  async close(): Promise<void> {
    if (this.#isUnused) await deleteFile(this.#path);
  }

  async #orExplain(written: Promise<void>): Promise<void> {
    try {
      await written;
    } catch (error) {
      throw unwritableError(`write to ${this.#path}`, error, `choose another ${this.#flag}`);
    }
  }
}

async function touch(path: string): Promise<void> {
  checkPathNames(path);
  await appendFile(path, '', { mode: privateMode });
}
