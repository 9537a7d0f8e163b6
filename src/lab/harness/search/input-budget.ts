/** Limits work by the number of inputs to nodes, which is the same on every machine. */

import type { LabTask, ProgramFault } from '../cluster/protocol.js';

/** What each program failure costs the budget: as many inputs as would fit in the process restart or the timeout. */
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

  /** Runs the task and charges its inputs. The task always completes, even if it exceeds the budget. */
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
