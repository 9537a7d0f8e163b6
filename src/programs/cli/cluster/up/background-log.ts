/**
 * Rotates the log file of a background cluster. The process cannot reopen its stdout, so the log is copied to a second
 * file and then truncated, like logrotate's copytruncate.
 */

import { copyFileSync, statSync, truncateSync } from 'node:fs';

/** The size at which the log is rotated. One rotated file is kept. */
export const logBytesMax = 8 * 1024 * 1024;
/** The file size is checked after the first line, and then once per this many lines. */
const linesPerSizeCheck = 500;

export class BackgroundLog {
  readonly #path: string;
  #lineCount = 0;

  /** `path` is the file that stdout appends to. */
  constructor(path: string) {
    this.#path = path;
  }

  /** Call after each logged line. Rotates the file if it is too large, synchronously so that no line is lost. */
  lineWritten(): void {
    const isCheckDue = this.#lineCount % linesPerSizeCheck === 0;
    this.#lineCount += 1;
    if (!isCheckDue) return;
    // Ignore errors: a failed rotation must not stop the cluster.
    try {
      if (statSync(this.#path).size < logBytesMax) return;
      copyFileSync(this.#path, `${this.#path}.1`);
      truncateSync(this.#path);
    } catch {}
  }
}
