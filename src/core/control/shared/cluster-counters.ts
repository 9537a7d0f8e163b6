/**
 * Two counters shared by all threads of a cluster. One numbers the messages held while time is stopped, and the other
 * numbers events, so that each has a total order across nodes.
 *
 * Events are ordered by a shared counter instead of timestamps, because the threads' clocks differ slightly.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.ts';

/** The shared memory behind `ClusterCounters`. Post it to another thread to use the same counters there. */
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

  /** Returns the next number in the arrival order of messages that wait while the cluster's clock is stopped. */
  takeArrival(): number {
    return Atomics.add(this.#words, arrivalsAt, 1);
  }

  /**
   * Reserves `count` consecutive event numbers and returns the first. Numbering starts at 1. Call this before sending
   * the messages that an event causes, so that the event is numbered lower than its effects.
   */
  takeEvents(count: number): number {
    return Atomics.add(this.#words, eventsAt, count) + 1;
  }

  /** The highest event sequence number that any thread has reserved. */
  get latestEvent(): number {
    return Atomics.load(this.#words, eventsAt);
  }
}
