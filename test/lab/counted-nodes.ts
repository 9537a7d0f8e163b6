/** Grades a class of nodes in this thread, and counts their inputs. An exception is a crash, as in a process. */

import { assertPresent, thrownMessage } from '../../src/base/index.js';
import {
  type LabAnswer,
  type LabInput,
  type LabNodeClass,
  type LabStage,
  type LabTask,
  type LabTrace,
  labStages,
  type ProgramFault,
  trialsOf,
} from '../../src/lab/index.js';

export class CountedNodes {
  inputs = 0;
  readonly #NodeClass: LabNodeClass;
  readonly #nodes = new Map<string, InstanceType<LabNodeClass>>();

  constructor(NodeClass: LabNodeClass) {
    this.#NodeClass = NodeClass;
  }

  run<Result>(task: LabTask<Result>): Result {
    let next = task.next();
    while (!next.done) next = task.next(this.answer(next.value));
    return next.value;
  }

  answer(input: LabInput): LabAnswer | ProgramFault {
    this.inputs += 1;
    if (input.body.type === 'Init') this.#nodes.set(input.dest, new this.#NodeClass(input.body));
    const node = assertPresent(this.#nodes.get(input.dest), 'Init comes first');
    try {
      return node.answer(input);
    } catch (error) {
      return { fault: 'crash', text: `${input.dest} crashed.`, stderr: thrownMessage(error) };
    }
  }

  /** Runs the stages up to `last`, and returns the first trace that does harm. */
  search(seed: number, last: LabStage = 'kv'): { stage: LabStage; trace: LabTrace } | null {
    for (const stage of labStages.slice(0, labStages.indexOf(last) + 1)) {
      for (const trial of trialsOf(stage, seed)) {
        const trace = this.run(trial());
        if (trace) return { stage, trace };
      }
    }
    return null;
  }
}
