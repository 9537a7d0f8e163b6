/**
 * Gives memory back when a node has become idle. V8 collects garbage when a thread allocates, so that of a burst of
 * writes or of a large value would stay for minutes.
 * Reasons: docs/internals/design.md#memory-of-an-idle-node
 */

import { performance } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';

const checkIntervalMs = 5000;
/** A thread is idle when it has worked for less than this share of an interval. */
const idleUtilizationMax = 0.1;
/** A heap that has grown by less than this since the last collection is left alone. */
const grownBytesMin = 16 * 1024 * 1024;
/** V8 begins an incremental collection when the memory outside its heap has grown by 64 MiB. */
const pressureBytes = 65 * 1024 * 1024;

/** Watches the heap of this thread until it is stopped. */
export class IdleCollector {
  readonly #timer = setInterval(() => this.#check(), checkIntervalMs).unref();
  #utilization = performance.eventLoopUtilization();
  /** The smallest size of the heap since the last collection began. */
  #settledBytes = heapBytes();

  stop(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const { utilization } = performance.eventLoopUtilization(this.#utilization);
    this.#utilization = performance.eventLoopUtilization();
    const bytes = heapBytes();
    this.#settledBytes = Math.min(this.#settledBytes, bytes);
    if (utilization > idleUtilizationMax || bytes < this.#settledBytes + grownBytesMin) return;
    this.#settledBytes = bytes;
    beginCollection();
  }
}

/** `process.memoryUsage` opens a file, and so throws when clients have taken all descriptors. */
function heapBytes(): number {
  const statistics = getHeapStatistics();
  return statistics.total_heap_size + statistics.external_memory;
}

/** Nothing is written to the buffer, so the system gives it no memory. */
function beginCollection(): void {
  try {
    Buffer.allocUnsafeSlow(pressureBytes);
  } catch {
    // V8 has collected all that it can before it refuses a buffer.
  }
}
