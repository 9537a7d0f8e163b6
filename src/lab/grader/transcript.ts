/** Records the inputs and answers of a student's Raft nodes, so that test runs can be compared or rechecked. */

import { isDeepStrictEqual } from 'node:util';
import { assertPresent } from '../../core/base/index.ts';
import {
  intercepted,
  type JudgedRun,
  type LabAnswer,
  type LabInput,
  type LabTask,
  type LabTrace,
  type ProgramFault,
  replayTrace,
  runTask,
} from '../harness/index.ts';

export interface Exchange {
  readonly input: LabInput;
  readonly answer: LabAnswer | ProgramFault;
}

interface Transcribed<Result> {
  readonly result: Result;
  readonly exchanges: readonly Exchange[];
}

export function* transcribed<Result>(task: LabTask<Result>): LabTask<Transcribed<Result>> {
  const exchanges: Exchange[] = [];
  const result = yield* intercepted(task, (input, answer) => {
    exchanges.push({ input, answer });
    return answer;
  });
  return { result, exchanges };
}

/** Given the node inputs and answers of many test runs, returns those from the start of `trace`'s run onwards. */
export function exchangesOfRun(trace: LabTrace, all: readonly Exchange[]): readonly Exchange[] {
  const first = replayTrace(trace).next().value;
  return all.slice(all.findLastIndex(({ input }) => isDeepStrictEqual(input, first)));
}

/** Replays a trace using the nodes' recorded answers. These must cover the whole trace, or end with a node failing. */
export function runOfExchanges(trace: LabTrace, exchanges: readonly Exchange[]): JudgedRun {
  const recorded = exchanges.values();
  const answer = () => assertPresent(recorded.next().value, 'a transcript covers its run').answer;
  return runTask(replayTrace(trace), answer);
}

/**
 * Checks that the nodes are deterministic by sending them the recorded inputs again. Returns the new inputs and
 * answers, ending with the first answer that changed, or null if no answer changed.
 */
export function* untilDifferent(exchanges: readonly Exchange[]): LabTask<Exchange[] | null> {
  const repeated: Exchange[] = [];
  for (const { input, answer: before } of exchanges) {
    const answer = yield input;
    repeated.push({ input, answer });
    if (!isDeepStrictEqual(meaningOf(before), meaningOf(answer))) return repeated;
  }
  return null;
}

/** Normalizes a node's answer, so that comparisons ignore stderr, error wording and the order of `persist`. */
export function meaningOf(answer: Exchange['answer']): unknown {
  if ('fault' in answer) return answer.fault;
  const { messages, done } = answer;
  return { messages, Done: { ...done, persist: [...new Set(done.persist)].sort() } };
}
