/** Prepares a failed test of a student's Raft for reporting: reproduces it on fresh processes, then minimizes it. */

import {
  explainTrace,
  faultOfFailure,
  type JudgedRun,
  type LabFailure,
  type LabTrace,
  likelyCause,
  replayTrace,
} from '../harness/index.ts';
import { divergentExchanges } from './nondeterminism.ts';
import type { ProgramSets } from './program-sets.ts';
import { type Exchange, runOfExchanges, transcribed } from './transcript.ts';

/**
 * Returns a test run up to its first violation, or null if it passed. A fault of the student's program, such as a
 * crash, is reported in preference to a broken Raft guarantee. The steps are not minimized.
 */
export function failureOfRun({ trace, records: all, harms }: JudgedRun): LabFailure | null {
  const harm = harms.find(({ guarantee }) => guarantee === 'program') ?? harms[0];
  if (!harm) return null;
  const records = all.slice(0, harm.step + 1);
  const steps = trace.steps.slice(0, harm.step);
  const cause = likelyCause(records, harm);
  return { trace: { ...trace, steps }, records, harm, cause };
}

/** Reruns a recorded test of a student's nodes. Returns the failure to report, or null if it passes reproducibly. */
export async function diagnose(
  sets: ProgramSets,
  trace: LabTrace,
  exchanges: readonly Exchange[],
): Promise<LabFailure | null> {
  const divergent = await divergentExchanges(sets, exchanges);
  const found = failureOfRun(runOfExchanges(trace, divergent ?? exchanges));
  // Do not search for a shorter reproduction of a hang, because every attempt would wait for the full timeout.
  if (divergent || !found || faultOfFailure(found) === 'hang') return found;
  return (await shrunkFailure(sets, trace)) ?? found;
}

function* shrinkAndReplay(trace: LabTrace) {
  const failure = yield* explainTrace(trace);
  return failure && { failure, ...(yield* transcribed(replayTrace(failure.trace))) };
}

async function shrunkFailure(sets: ProgramSets, trace: LabTrace): Promise<LabFailure | null> {
  const shrunk = await sets.runFresh(shrinkAndReplay(trace));
  if (!shrunk) return null;
  const { failure, result, exchanges } = shrunk;
  const divergent = await divergentExchanges(sets, exchanges);
  if (divergent) return failureOfRun(runOfExchanges(failure.trace, divergent));
  return result.harms.some(({ text }) => text === failure.harm.text) ? failure : null;
}
