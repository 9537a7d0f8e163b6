/** For tests of programs that run for a given time. How much they get done depends on the machine. */

import { countRetry } from './retries.js';

const attemptsMax = 5;

/**
 * Calls `run` with twice the time, again and again, until enough has happened in a run. Resolves with
 * its result. What must hold however little happens, `run` asserts itself.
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
