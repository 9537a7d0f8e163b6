/** A file whose reads, writes and syncs block the thread, and so never queue in Node's thread pool. */

import { closeSync, fstatSync, openSync, readSync, statSync, writeSync } from 'node:fs';
import { isMissing, isSameFile, privateMode, syncFile } from '../../platform/index.ts';

/** Throws if a store's paths no longer lead to the data that it opened. Call it before changing a file by its path. */
export type PlaceCheck = () => void;

export class BlockingFile {
  readonly path: string;
  readonly #flags: string;
  readonly #checkPlace: PlaceCheck | undefined;
  #descriptor: number | null = null;

  constructor(path: string, flags: 'r' | 'r+' | 'w', checkPlace?: PlaceCheck) {
    this.path = path;
    this.#flags = flags;
    this.#checkPlace = checkPlace;
  }

  /** True if the file was deleted or moved, or if its path now names another file than the open one. */
  get isRemoved(): boolean {
    try {
      const named = statSync(this.path, { bigint: true });
      if (this.#descriptor === null) return false;
      return !isSameFile(named, fstatSync(this.#descriptor, { bigint: true }));
    } catch (error) {
      return isMissing(error);
    }
  }

  /** Writes from `position` on. `sync` makes the bytes durable. */
  write(bytes: Uint8Array, position: number): void {
    // Loop because a write may be partial.
    for (let at = 0; at < bytes.length;)
      at += writeSync(this.open(), bytes, at, bytes.length - at, position + at);
  }

  sync(): void {
    syncFile(this.open());
  }

  /** Fills `bytes` from `position`. If the file ends early, the rest of `bytes` is zeros. */
  read(bytes: Uint8Array, position: number): void {
    for (let at = 0; at < bytes.length;) {
      const count = readSync(this.open(), bytes, at, bytes.length - at, position + at);
      if (count === 0) {
        bytes.fill(0, at);
        return;
      }
      at += count;
    }
  }

  /** Closes the file descriptor. The next operation reopens the file. */
  close(): void {
    if (this.#descriptor !== null) closeSync(this.#descriptor);
    this.#descriptor = null;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  open(): number {
    if (this.#descriptor === null) {
      this.#checkPlace?.();
      this.#descriptor = openSync(this.path, this.#flags, privateMode);
    }
    return this.#descriptor;
  }
}

/** Syncs a file that an earlier process may have left only in the page cache. */
export function syncPath(path: string): void {
  using file = new BlockingFile(path, 'r+');
  file.sync();
}
