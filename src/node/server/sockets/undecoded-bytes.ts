/**
 * Buffers a client's input until it is decoded. The socket is paused only when the buffer is full, so that a disconnect
 * is noticed even while the client is blocked.
 */

import type { Socket } from 'node:net';
import { assertPresent } from '../../../core/base/index.ts';

/** A client's socket is paused when more than this many bytes are waiting to be decoded. */
export const undecodedBytesMax = 64 * 1024;
/** Beyond this count the chunks are concatenated, because each small chunk may pin 8 KiB of Node's buffer pool. */
const chunksMax = 8;
/** How much client input is decoded at a time. Kept small to bound the work, as a command can be just two bytes. */
const decodedBytesMax = 16 * 1024;

type Source = Pick<Socket, 'pause' | 'resume'>;

export class UndecodedBytes {
  readonly #source: Source;
  #chunks: Buffer[] = [];
  #bytes = 0;
  #addedBytes = 0;
  #isPaused = false;

  constructor(source: Source) {
    this.#source = source;
  }

  get isEmpty(): boolean {
    return this.#chunks.length === 0;
  }

  /** How many bytes have ever been added. */
  get addedBytes(): number {
    return this.#addedBytes;
  }

  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    this.#addedBytes += chunk.length;
    if (this.#chunks.length > chunksMax) this.#chunks = [Buffer.concat(this.#chunks)];
    if (this.#bytes <= undecodedBytesMax) return;
    this.#isPaused = true;
    this.#source.pause();
  }

  /** Removes and returns the next bytes to decode. There must be some. */
  take(): Buffer {
    const chunk = assertPresent(this.#chunks.shift(), 'no bytes wait');
    const isLarge = chunk.length > decodedBytesMax;
    if (isLarge) this.#chunks.unshift(chunk.subarray(decodedBytesMax));
    const taken = isLarge ? chunk.subarray(0, decodedBytesMax) : chunk;
    this.#bytes -= taken.length;
    this.#maybeResume();
    return taken;
  }

  /** Returns a function that says whether the bytes that wait now have been taken. */
  mark(): () => boolean {
    const addedBytes = this.#addedBytes;
    return () => this.#addedBytes - this.#bytes >= addedBytes;
  }

  clear(): void {
    this.#chunks = [];
    this.#bytes = 0;
    this.#maybeResume();
  }

  #maybeResume(): void {
    if (!this.#isPaused || this.#bytes > undecodedBytesMax) return;
    this.#isPaused = false;
    this.#source.resume();
  }
}
