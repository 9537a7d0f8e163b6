/** Long work that its caller can do in slices. */

/** It yields wherever it can be paused. */
export type Work<Result, Progress = unknown> = Generator<Progress, Result, undefined>;

/** Does work to its end, without a pause. */
export function finished<Result>(work: Work<Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}
