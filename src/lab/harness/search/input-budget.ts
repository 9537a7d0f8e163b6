/** Limits work by the number of inputs to nodes, which is the same on every machine. */

import type { LabTask, ProgramFault } from '../cluster/protocol.js';

/** A fault counts as the inputs that would take as long: a new process must start, or a time limit must pass. */
const inputsOfFault: Readonly<Record<ProgramFault['fault'], number>> = {
  crash: 400,
  garbage: 400,
  protocol: 400,
  nondeterminism: 400,
  hang: 40_000,
  flood: 40_000,
};

export class InputBudget {
  #inputsLeft: number;

  constructor(inputsMax: number) {
    this.#inputsLeft = inputsMax;
  }

  get isSpent(): boolean {
    return this.#inputsLeft <= 0;
  }

  /** Carries out the whole task, even if that overdraws the budget. */
  *spendOn<Result>(task: LabTask<Result>): LabTask<Result> {
    let next = task.next();
    while (!next.done) {
      const answer = yield next.value;
      this.#inputsLeft -= 'fault' in answer ? inputsOfFault[answer.fault] : 1;
      next = task.next(answer);
    }
    return next.value;
  }
}
