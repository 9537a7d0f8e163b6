/** Allocates memory that threads can share, with a fallback where SharedArrayBuffer is unavailable. */

export type SharedMemory = ArrayBufferLike;

export function newSharedMemory(bytes: number): SharedMemory {
  return typeof SharedArrayBuffer === 'undefined'
    ? new ArrayBuffer(bytes)
    : new SharedArrayBuffer(bytes);
}
