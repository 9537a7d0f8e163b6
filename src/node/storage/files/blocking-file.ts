/**
 * An existing file with synchronous reads and writes. These only touch the page cache, so they are faster than
 * asynchronous calls. Only `sync` waits for the disk, and it runs in Node's thread pool.
 */

import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { syncFileData } from './durable-file.js';

export class BlockingFile {
  readonly path: string;
  readonly #flags: string;
  #descriptor: number | null = null;

  constructor(path: string, flags: 'r' | 'r+') {
    this.path = path;
    this.#flags = flags;
  }

  /** Returns false when the file cannot be opened. */
  maybeOpen(): boolean {
    try {
      this.#open();
      return true;
    } catch {
      return false;
    }
  }

  /** Writes from `position` on. `sync` makes the bytes durable. */
  write(bytes: Uint8Array, position: number): void {
    // Loop because a write may be partial.
    for (let at = 0; at < bytes.length; )
      at += writeSync(this.#open(), bytes, at, bytes.length - at, position + at);
  }

  /** Flushes the data to disk. Do not close the file until the promise has settled. */
  sync(): Promise<void> {
    return syncFileData({ fd: this.#open() });
  }

  /** Fills `bytes` from `position`. If the file ends early, the rest of `bytes` is left unchanged. */
  read(bytes: Uint8Array, position: number): void {
    for (let at = 0; at < bytes.length; ) {
      const count = readSync(this.#open(), bytes, at, bytes.length - at, position + at);
      if (count === 0) return;
      at += count;
    }
  }

  /** Closes the file descriptor. The next operation reopens the file. */
  close(): void {
    if (this.#descriptor !== null) closeSync(this.#descriptor);
    this.#descriptor = null;
  }

  #open(): number {
    this.#descriptor ??= openSync(this.path, this.#flags);
    return this.#descriptor;
  }
}
