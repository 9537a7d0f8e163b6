/**
 * How V8 collects garbage and optimizes code in the threads that the programs start. The limit on a thread's young
 * generation is set where that thread is started.
 */

import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';

/**
 * How far an old generation grows before it is collected. V8 would let it grow to four times its size, so that most
 * of a cluster's memory would be garbage. With 50 a node under load takes a tenth more time.
 */
const heapGrowthPercent = 100;

/**
 * The nodes of a cluster keep so many cores busy. There a minor collection wakes up no other threads to help, and
 * a write takes a twentieth less processor time.
 */
const busyCoresMax = 4;

/**
 * How many shapes of objects one place in the code may see and stay fast. V8 allows four, and there are more kinds of
 * inputs and messages. With this a read of a single client takes a tenth less time.
 */
const shapesMax = 16;

/**
 * Must be called before a node starts, but as late as that allows: once a flag has changed, V8 rejects Node's
 * precompiled code, and every new thread compiles Node's own modules again.
 */
export function setV8Flags(): void {
  setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent}`);
  setFlagsFromString(`--max-valid-polymorphic-map-count=${shapesMax}`);
  if (availableParallelism() <= busyCoresMax) setFlagsFromString('--no-parallel-scavenge');
}
