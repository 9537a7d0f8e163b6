/**
 * An array of numbers in shared memory, with one writer thread. Readers always get a consistent state, never a torn
 * write. If the writer is killed during a write, the previous state remains.
 *
 * The shared memory is double-buffered instead of locked, because a thread that was killed would hold its lock forever.
 */

import type { SharedMemory } from '../../base/index.ts';

/**
 * An array of numbers that one thread writes and others read. It is stored twice: the writer fills the inactive copy
 * and then increments a version counter, whose lowest bit selects the active copy.
 */
export class SharedNumbers {
  readonly #version: Int32Array;
  readonly #copies: readonly [Float64Array, Float64Array];

  /** Places `count` numbers in `memory` at `byteOffset`, a multiple of 8. They take `bytesOf(count)` bytes. */
  constructor(memory: SharedMemory, byteOffset: number, count: number) {
    const first = byteOffset + Float64Array.BYTES_PER_ELEMENT;
    const second = first + count * Float64Array.BYTES_PER_ELEMENT;
    this.#version = new Int32Array(memory, byteOffset, 1);
    this.#copies = [
      new Float64Array(memory, first, count),
      new Float64Array(memory, second, count),
    ];
  }

  static bytesOf(count: number): number {
    return (1 + 2 * count) * Float64Array.BYTES_PER_ELEMENT;
  }

  /** Incremented by each `write`. */
  get version(): number {
    return Atomics.load(this.#version, 0);
  }

  /** Replaces the array's contents. Elements past `numbers.length` are unspecified. Only one thread may write. */
  write(numbers: readonly number[]): void {
    const version = this.version + 1;
    this.#copy(version).set(numbers);
    // Unlike a store, an exchange is a full fence: the next write cannot be reordered before it.
    Atomics.exchange(this.#version, 0, version);
  }

  /** Copies the shared array to `into` and returns its version, or null if a concurrent write spoiled the copy. */
  read(into: Float64Array): number | null {
    const version = this.version;
    const copy = this.#copy(version);
    for (let at = 0; at < copy.length; at += 1) into[at] = copy[at] ?? 0;
    // Unlike a load, adding 0 is a full fence: the copying above cannot be reordered after it.
    return Atomics.add(this.#version, 0, 0) === version ? version : null;
  }

  #copy(version: number): Float64Array {
    return version % 2 === 0 ? this.#copies[0] : this.#copies[1];
  }
}
