/**
 * A file that is written and read by the thread that calls. Those calls reach only the system's cache, and are faster
 * than asynchronous ones. Only a sync waits for the disk, in Node's thread pool. It does not create the file.
 */

import { closeSync, openSync, readSync, writeSync } from 'node:fs';
import { syncFileData } from './durable-file.js';

export class BlockingFile {
  readonly path: string;
  readonly #flags: string;
  #descriptor: number | null = null;

  /** `flags` are those of `open`. */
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
    // The system may cut a write short.
    for (let at = 0; at < bytes.length; )
      at += writeSync(this.#open(), bytes, at, bytes.length - at, position + at);
  }

  /** The file must not be closed until this has settled. */
  sync(): Promise<void> {
    return syncFileData({ fd: this.#open() });
  }

  /** Fills `bytes` from `position` on. What lies after the end of the file stays as it is. */
  read(bytes: Uint8Array, position: number): void {
    for (let at = 0; at < bytes.length; ) {
      const count = readSync(this.#open(), bytes, at, bytes.length - at, position + at);
      if (count === 0) return;
      at += count;
    }
  }

  /** Gives the file descriptor back. The next call opens the file again. */
  close(): void {
    if (this.#descriptor !== null) closeSync(this.#descriptor);
    this.#descriptor = null;
  }

  #open(): number {
    this.#descriptor ??= openSync(this.path, this.#flags);
    return this.#descriptor;
  }
}
