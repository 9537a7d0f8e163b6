/**
 * A group of numbers in memory that threads share. One thread writes them; the others read them as a
 * whole, never a mixture of two states. A writer that is killed in the middle leaves the last state.
 */

import type { SharedMemory } from '../../base/index.js';

/**
 * The numbers are held twice. The writer fills the copy that nobody is sent to, and then turns the
 * version, whose lowest bit names the copy in force.
 */
export class SharedNumbers {
  readonly #version: Int32Array;
  readonly #copies: readonly [Float64Array, Float64Array];

  /** `byteOffset` is a multiple of 8. The group takes `bytesOf(count)` bytes from there on. */
  constructor(memory: SharedMemory, byteOffset: number, count: number) {
    const first = byteOffset + Float64Array.BYTES_PER_ELEMENT;
    const second = first + count * Float64Array.BYTES_PER_ELEMENT;
    this.#version = new Int32Array(memory, byteOffset, 1);
    this.#copies = [
      new Float64Array(memory, first, count),
      new Float64Array(memory, second, count),
    ];
  }

  /** Returns the size of a group of `count` numbers. */
  static bytesOf(count: number): number {
    return (1 + 2 * count) * Float64Array.BYTES_PER_ELEMENT;
  }

  /** It changes with each `write`. */
  get version(): number {
    return Atomics.load(this.#version, 0);
  }

  /** Replaces the first numbers; those after them keep any value. Only one thread may do this. */
  write(numbers: readonly number[]): void {
    const version = this.version + 1;
    this.#copy(version).set(numbers);
    // Unlike a store, an exchange also keeps the next write from beginning before it.
    Atomics.exchange(this.#version, 0, version);
  }

  /** Copies the numbers and returns their version. Null when a write came in between. */
  read(into: Float64Array): number | null {
    const version = this.version;
    const copy = this.#copy(version);
    for (let at = 0; at < copy.length; at += 1) into[at] = copy[at] ?? 0;
    // Unlike a load, an addition also keeps the copying from ending after it.
    return Atomics.add(this.#version, 0, 0) === version ? version : null;
  }

  #copy(version: number): Float64Array {
    return version % 2 === 0 ? this.#copies[0] : this.#copies[1];
  }
}
