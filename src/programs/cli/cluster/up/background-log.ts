/**
 * Keeps the log of a cluster in the background within a bound. The process cannot open another file as
 * its stdout, so the text moves to a second file, and the first one begins again.
 */

import { copyFileSync, statSync, truncateSync } from 'node:fs';

/** The size at which the log begins again. The second file is as large. */
export const logBytesMax = 8 * 1024 * 1024;
/** How many lines are written from one look at the size to the next. The first line is looked at. */
const linesPerLook = 500;

export class BackgroundLog {
  readonly #path: string;
  #lineCount = 0;

  /** `path` is the file that stdout appends to. */
  constructor(path: string) {
    this.#path = path;
  }

  /** Must be called after each line. It is synchronous, so no line is written meanwhile. */
  lineWritten(): void {
    const isLookDue = this.#lineCount % linesPerLook === 0;
    this.#lineCount += 1;
    if (!isLookDue) return;
    // A log that cannot be read or moved must not end the cluster.
    try {
      if (statSync(this.#path).size < logBytesMax) return;
      copyFileSync(this.#path, `${this.#path}.1`);
      truncateSync(this.#path);
    } catch {}
  }
}
