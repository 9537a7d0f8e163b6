/** Long computations written as generators, so that callers can run them in time slices. */

/** A computation that yields at each point where it can be paused. */
export type Work<Result, Progress = unknown> = Generator<Progress, Result, undefined>;

/** Runs `work` to completion synchronously, and returns its result. */
export function finished<Result>(work: Work<Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}
