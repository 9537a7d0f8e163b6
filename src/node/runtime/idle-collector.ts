/**
 * Triggers garbage collection when a node goes idle. V8 collects only when a thread allocates, so the garbage from a
 * burst of writes or a large value would otherwise stay for minutes.
 *
 * Calling `gc()` would need a V8 flag. A collection requested through Node's inspector would block the thread for long
 * enough to risk an election.
 */

import { performance } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';

const checkIntervalMs = 5000;
/** A thread is idle when it has worked for less than this share of an interval. */
const idleUtilizationMax = 0.1;
/** A heap that has grown by less than this since the last collection is left alone. */
const grownBytesMin = 16 * 1024 * 1024;
/** Allocating this much forces an incremental collection, which V8 begins when off-heap memory grows by 64 MiB. */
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

/** Returns heap plus external memory. `process.memoryUsage` would throw when no file descriptor is free. */
function heapBytes(): number {
  const statistics = getHeapStatistics();
  return statistics.total_heap_size + statistics.external_memory;
}

/** Triggers a collection by allocating a large buffer. Its pages are never touched, so it uses no physical memory. */
function beginCollection(): void {
  try {
    Buffer.allocUnsafeSlow(pressureBytes);
  } catch {
    // A failed allocation is fine: V8 runs a full collection before it gives up.
  }
}
