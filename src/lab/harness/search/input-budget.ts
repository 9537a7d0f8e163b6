/** Limits a search by counting the inputs fed to nodes. Unlike a time limit, this is the same on every machine. */

import type { LabTask, ProgramFault } from '../cluster/protocol.ts';
import { intercepted } from '../cluster/tasks.ts';

/** When a student's program fails, the time lost to a restart or timeout is counted as this many node inputs. */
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

  /** Runs the task to completion, even past the budget, and deducts each input that the task feeds to a node. */
  spendOn<Result>(task: LabTask<Result>): LabTask<Result> {
    return intercepted(task, (_, answer) => {
      this.#inputsLeft -= 'fault' in answer ? inputsOfFault[answer.fault] : 1;
      return answer;
    });
  }
}
