/**
 * Runs and wraps tasks: the generators that yield each input for a node.
 *
 * The same harness can therefore test a node that is an object in a browser, or a process behind pipes.
 */

import type { LabAnswer, LabInput, LabTask, ProgramFault } from './protocol.ts';

type Answer = LabAnswer | ProgramFault;

export function runTask<Result>(task: LabTask<Result>, ask: (input: LabInput) => Answer): Result {
  let next = task.next();
  while (!next.done) next = task.next(ask(next.value));
  return next.value;
}

/** Wraps `task` so that each answer passes through `see`, which may replace it. */
export function* intercepted<Result>(
  task: LabTask<Result>,
  see: (input: LabInput, answer: Answer) => Answer,
): LabTask<Result> {
  let next = task.next();
  while (!next.done) next = task.next(see(next.value, yield next.value));
  return next.value;
}
