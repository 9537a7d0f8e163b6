/**
 * A helper for tests of programs that run for a fixed time, whose progress depends on the machine's
 * speed.
 */

import { countRetry } from './retries.ts';

const attemptsMax = 5;

/**
 * Calls `run` with a doubling duration until `isEnough` accepts the result, and resolves with that
 * result. `run` should itself assert whatever must hold for runs of any length.
 */
export async function runLongEnough<Result>(
  seconds: number,
  run: (seconds: number) => Promise<Result>,
  isEnough: (result: Result) => boolean,
): Promise<Result> {
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    if (attempt > 0) countRetry('too little happened in a timed run');
    const result = await run(seconds * 2 ** attempt);
    if (isEnough(result)) return result;
  }
  throw new Error(`even ${seconds * 2 ** (attemptsMax - 1)} s were not enough for ${isEnough}`);
}
