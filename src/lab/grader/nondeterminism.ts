/** Finds out whether a program answers the same inputs in the same way, and puts the first difference into words. */

import { isDeepStrictEqual } from 'node:util';
import { assertPresent, shortened } from '../../core/base/index.ts';
import {
  goalOfPowers,
  type LabStage,
  type LabStep,
  type LabTrace,
  powersOfStage,
} from '../harness/index.ts';
import type { ProgramSets } from './program-sets.ts';
import { type Exchange, meaningOf, untilDifferent } from './transcript.ts';

const settleMs = 2;
const shownLengthMax = 120;

const chanceAdvice =
  'The usual causes are random numbers of its own (use the `random` that comes with each input), the real clock, threads, the order of a hash map or set, and state that survives Init in a global, a class variable or a file.';
const orderAdvice =
  'It sent to the same nodes in another order. Loop over the list of peers, and not over a hash map or set.';
const leakAdvice =
  'New processes agree with each other, which has two usual causes. One is reading the real clock: the lab simulates time, so rely on its timers or on `nowMs`. The other is state that survives Init, in a global, a class variable or a file. If it is neither, look for a loop over a hash map, whose order can agree by chance.';

/** Returns a scenario for the determinism check. It runs every handler that the grading stage `stage` covers. */
export function sampleTraceOf(stage: LabStage, seed: number): LabTrace {
  const everywhere = (stepAt: (node: string) => LabStep) => ['n1', 'n2', 'n3'].map(stepAt);
  const powers = powersOfStage(stage);
  const goal = goalOfPowers(powers);
  const catchUp: LabStep[] = [
    { type: 'kill', node: 'n3' },
    { type: 'calm', goal: 'write' },
    ...everywhere((node) => ({ type: 'snapshot', node })),
    { type: 'restart', node: 'n3' },
  ];
  const steps: LabStep[] = [
    { type: 'calm', goal: 'leader' },
    ...(powers.reads ? everywhere((node) => ({ type: 'get', node, key: 'x' })) : []),
    ...(powers.writes ? everywhere((node) => ({ type: 'set', node, key: 'x', value: node })) : []),
    ...everywhere((node) => ({ type: 'timeout', node })),
    ...(powers.restarts ? everywhere((node) => ({ type: 'restart', node })) : []),
    ...(powers.snapshots ? catchUp : []),
    { type: 'calm', goal },
  ];
  return { nodes: 3, seed, steps };
}

/**
 * Checks determinism by replaying a transcript's inputs on fresh processes, also for each restart. Returns null if all answers match, and
 * otherwise a transcript that ends with the fault to report.
 */
export async function divergentExchanges(
  sets: ProgramSets,
  first: readonly Exchange[],
): Promise<readonly Exchange[] | null> {
  const second = await sets.runFresh(untilDifferent(first), { restartsProcesses: true });
  if (second === null) return null;
  const { input, answer } = assertPresent(second.at(-1), 'a difference has an exchange');
  const before = assertPresent(first[second.length - 1], 'it repeats an exchange').answer;
  // The system picks the moment and the victim when memory runs out, so a kill says nothing about determinism.
  if ('fault' in before && before.wasKilled) return first.slice(0, second.length);
  if ('fault' in answer && answer.wasKilled) return second;
  const third = await sets.runFresh(untilDifferent(second), {
    restartsProcesses: true,
    pauseMs: settleMs,
  });
  // Non-protocol output on stdout makes answers depend on timing. Report that root cause, not non-determinism.
  const stray = [third, second, first].find((exchanges) => exchanges && endsInStray(exchanges));
  if (stray) return stray;
  // Processes are reused between test runs, each of which begins with `Init`. A crash there that a fresh process does
  // not repeat means that the old one died between runs, so report a crash and not non-determinism.
  if (input.body.type === 'Init' && 'fault' in before && before.fault === 'crash') {
    return first.slice(0, second.length);
  }
  const text = [
    `${input.dest} is not deterministic: after the same inputs, it answered this ${input.body.type} in two ways.`,
    ...differenceLines(before, answer),
    adviceOn(before, answer) ?? (third === null ? leakAdvice : chanceAdvice),
  ].join('\n');
  const { stderr } = 'fault' in before ? before : answer;
  return [...second.slice(0, -1), { input, answer: { fault: 'nondeterminism', text, stderr } }];
}

function endsInStray(exchanges: readonly Exchange[]): boolean {
  const answer = exchanges.at(-1)?.answer;
  return !!answer && 'fault' in answer && ['garbage', 'protocol'].includes(answer.fault);
}

function adviceOn(...answers: Exchange['answer'][]): string | null {
  const [first, second] = answers.map((answer) =>
    'fault' in answer ? [] : answer.messages.map(({ dest }) => dest),
  );
  if (`${first}` !== `${second}` && `${first?.sort()}` === `${second?.sort()}`) return orderAdvice;
  if (!answers.some((answer) => 'fault' in answer && answer.fault === 'hang')) return null;
  return `If the machine was overloaded, check again. ${chanceAdvice}`;
}

function differenceLines(before: Exchange['answer'], after: Exchange['answer']): string[] {
  const [path, ...values] = firstDifference('', meaningOf(before), meaningOf(after));
  return [before, after].map((answer, at) => {
    const when = at === 0 ? 'First' : 'Then';
    if ('fault' in answer) return `${when}: ${answer.text}`;
    if (path === '') return `${when}: it answered as usual.`;
    const value = shortened(JSON.stringify(values[at]) ?? 'missing', shownLengthMax);
    return `${when}: ${shortened(path)} was ${value}`;
  });
}

function firstDifference(path: string, a: unknown, b: unknown): [string, unknown, unknown] {
  const isObject = (value: unknown): value is Record<string, unknown> =>
    typeof value === 'object' && value !== null;
  if (!isObject(a) || !isObject(b) || path === 'Done.persist') return [path, a, b];
  const key = Object.keys({ ...a, ...b }).find((name) => !isDeepStrictEqual(a[name], b[name]));
  if (key === undefined) return [path, a, b];
  const inner = Array.isArray(a) ? `${path}[${key}]` : `${path}${path && '.'}${key}`;
  return firstDifference(inner, a[key], b[key]);
}
