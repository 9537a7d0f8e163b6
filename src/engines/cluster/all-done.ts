/** Waits for operations that run on several nodes in parallel. */

/** Like `Promise.all`, but rejects only after every promise has settled. */
export async function allDone<T>(works: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(works);
  return Promise.all(works);
}
