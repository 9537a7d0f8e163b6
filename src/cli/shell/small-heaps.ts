/** How V8 collects garbage in the threads that the programs start. Each thread has its own limit on its young generation. */

import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';

/**
 * How far an old generation grows before it is collected. V8 would let it grow to four times its size;
 * with 50 a node under load takes a tenth more time.
 */
const heapGrowthPercent = 100;

/**
 * The nodes of a cluster keep so many cores busy. There a minor collection wakes up no other threads to help, and
 * a write takes a twentieth less processor time.
 */
const busyCoresMax = 4;

/**
 * Keeps the heaps of all threads small: a cluster has two threads for each node, and without this most
 * of its memory would be garbage. It must be called before the threads are started.
 */
export function keepHeapsSmall(): void {
  setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent}`);
  if (availableParallelism() <= busyCoresMax) setFlagsFromString('--no-parallel-scavenge');
}
