/**
 * Runs nodes of a given class in this thread, and counts the inputs they receive. An exception
 * counts as a crash, as it would in a child process.
 */

import { assertPresent, thrownMessage } from '../../../src/core/base/index.ts';
import {
  explainTrace,
  type InitBody,
  type LabAnswer,
  type LabFailure,
  type LabInput,
  type LabNodeClass,
  type LabStage,
  type LabTask,
  type LabTrace,
  type ProgramFault,
  scriptedTrialsOf,
  trialsOf,
} from '../../../src/lab/harness/index.ts';

export type AnyNodeClass = new (init: InitBody) => Pick<InstanceType<LabNodeClass>, 'answer'>;

export class CountedNodes {
  inputs = 0;
  readonly #NodeClass: AnyNodeClass;
  readonly #nodes = new Map<string, InstanceType<AnyNodeClass>>();

  constructor(NodeClass: AnyNodeClass) {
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
}

/**
 * Runs the random trials of a grading stage, and returns the steps of the first one that violates a Raft guarantee, or
 * null if none does.
 */
export function* searchStage(stage: LabStage, seed: number): LabTask<LabTrace | null> {
  for (const trial of trialsOf(stage, seed)) {
    const trace = yield* trial();
    if (trace) return trace;
  }
  return null;
}

/** Returns the steps of the first scripted trial that fails. No seed changes those trials, so every seed fails the node. */
export function scriptedFailure(
  NodeClass: AnyNodeClass,
  stages: readonly LabStage[],
): LabTrace | null {
  const nodes = new CountedNodes(NodeClass);
  for (const trial of stages.flatMap(scriptedTrialsOf)) {
    const trace = nodes.run(trial());
    if (trace) return trace;
  }
  return null;
}

interface Catch {
  readonly failure: LabFailure;
  readonly searchInputs: number;
  readonly explainInputs: number;
}

/**
 * Runs a grading stage on the node class. Returns the failure and the number of inputs needed to find and explain it,
 * or null if the node passes.
 */
export function caught(NodeClass: AnyNodeClass, stage: LabStage, seed: number): Catch | null {
  const nodes = new CountedNodes(NodeClass);
  const trace = nodes.run(searchStage(stage, seed));
  if (!trace) return null;
  const searchInputs = nodes.inputs;
  const failure = assertPresent(nodes.run(explainTrace(trace)), 'a class is deterministic');
  return { failure, searchInputs, explainInputs: nodes.inputs - searchInputs };
}
