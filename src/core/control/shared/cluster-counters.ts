/**
 * The counters that all threads of a cluster share: one numbers the messages that are held while time
 * is stopped, the other the events. Both give the things of all nodes one order.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.js';

/** The memory of the counters. It can be posted to other threads. */
export type CountersMemory = SharedMemory;

const arrivalsAt = 0;
const eventsAt = 1;
const wordCount = 2;

export class ClusterCounters {
  readonly memory: CountersMemory;
  readonly #words: Int32Array;

  constructor(memory = newSharedMemory(wordCount * Int32Array.BYTES_PER_ELEMENT)) {
    this.memory = memory;
    this.#words = new Int32Array(memory);
  }

  /** Returns the number of the next held message. */
  takeArrival(): number {
    return Atomics.add(this.#words, arrivalsAt, 1);
  }

  /**
   * Returns the first of the next `count` event numbers; the caller has them all. They begin with 1.
   * Taken before the messages leave that follow from an event, it is lower than those of its effects.
   */
  takeEvents(count: number): number {
    return Atomics.add(this.#words, eventsAt, count) + 1;
  }

  /** The highest event number that was taken. */
  get latestEvent(): number {
    return Atomics.load(this.#words, eventsAt);
  }
}
