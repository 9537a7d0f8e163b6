/**
 * Captures the stderr of a student's node in a file, because a pipe would race with stdout. The node ends each answer
 * with a Done line on stdout. With a file, all earlier stderr output is readable when that line arrives.
 */

import { randomUUID } from 'node:crypto';
import { closeSync, fstatSync, ftruncateSync, openSync, readSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LetoError } from '../../core/base/index.ts';
import { codeOrMessageOf, privateMode } from '../../node/platform/index.ts';

/** Longer stderr output is cut to this size by removing its middle, since the error message may be at either end. */
const keptBytesMax = 4096;
/** The file that captures a node's stderr is emptied once this much of it has been read. */
const readBytesMax = 2 ** 20;

const buffer = Buffer.alloc(keptBytesMax + 1);

export class StderrFile {
  /** The child's stderr. Opened in append mode, so the file can be truncated while the child writes to it. */
  readonly descriptor: number;
  readonly #reader: number;
  #readBytes = 0;

  /** @throws {LetoError} LETO_DATA_UNWRITABLE */
  constructor() {
    const path = join(tmpdir(), `leto-lab-${randomUUID()}`);
    try {
      this.descriptor = openSync(path, 'ax', privateMode);
      this.#reader = openSync(path, 'r+');
      // Unlink the file while it is open, so that it can never be left behind.
      unlinkSync(path);
    } catch (error) {
      const message = `can't make a file in ${tmpdir()} for the stderr of a node (${codeOrMessageOf(error)}); set TMPDIR, or TEMP on Windows, to a folder that can be written`;
      throw new LetoError('LETO_DATA_UNWRITABLE', message);
    }
  }

  get unreadBytes(): number {
    return fstatSync(this.#reader).size - this.#readBytes;
  }

  /** Returns the output since the last call, shortened if necessary, and its original size. */
  take(): { readonly text: string; readonly bytes: number } {
    let bytes = readSync(this.#reader, buffer, 0, buffer.length, this.#readBytes);
    let text = bytes === 0 ? '' : buffer.toString('utf8', 0, bytes);
    if (bytes > keptBytesMax) {
      bytes = Math.max(bytes, this.unreadBytes);
      const half = keptBytesMax / 2;
      const start = buffer.toString('utf8', 0, half);
      const count = readSync(this.#reader, buffer, 0, half, this.#readBytes + bytes - half);
      text = `${start}\n[... more is left out ...]\n${buffer.toString('utf8', 0, count)}`;
    }
    this.#readBytes += bytes;
    if (this.#readBytes > readBytesMax) {
      ftruncateSync(this.#reader, 0);
      this.#readBytes = 0;
    }
    return { text: text.replaceAll('\r\n', '\n'), bytes };
  }

  close(): void {
    closeSync(this.descriptor);
    closeSync(this.#reader);
  }
}
