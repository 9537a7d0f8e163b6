/** Waits for work on several nodes. */

/** Resolves with all results. Rejects with the first error, but only when nothing goes on any more. */
export async function allDone<T>(works: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(works);
  return Promise.all(works);
}
