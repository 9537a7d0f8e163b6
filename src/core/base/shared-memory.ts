/** Memory that threads may share. */

/** It belongs to one thread where a program may not share any, as in most pages of a browser. */
export type SharedMemory = ArrayBufferLike;

/** Returns zeroed memory of that size. */
export function newSharedMemory(bytes: number): SharedMemory {
  return typeof SharedArrayBuffer === 'undefined'
    ? new ArrayBuffer(bytes)
    : new SharedArrayBuffer(bytes);
}
