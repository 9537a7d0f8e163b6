/** Allocates memory that threads can share, with a fallback where SharedArrayBuffer is unavailable. */

/** A SharedArrayBuffer, or a plain ArrayBuffer where shared memory is unavailable, as on most web pages. */
export type SharedMemory = ArrayBufferLike;

export function newSharedMemory(bytes: number): SharedMemory {
  return typeof SharedArrayBuffer === 'undefined'
    ? new ArrayBuffer(bytes)
    : new SharedArrayBuffer(bytes);
}
