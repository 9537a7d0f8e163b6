/** Turns a failed run into the failure to report, by reproducing it on fresh processes and then shrinking it. */

import {
  explainTrace,
  type JudgedRun,
  type LabFailure,
  type LabTrace,
  likelyCause,
  type ProgramFault,
  replayTrace,
} from '../harness/index.js';
import { divergentExchanges } from './nondeterminism.js';
import type { ProgramSets } from './program-sets.js';
import { type Exchange, runOfExchanges, transcribed } from './transcript.js';

/** Cuts a run off at its first violation, without shrinking. A program fault, such as a crash, takes priority. */
export function failureOfRun({ trace, records: all, harms }: JudgedRun): LabFailure | null {
  const harm = harms.find(({ guarantee }) => guarantee === 'program') ?? harms[0];
  if (!harm) return null;
  const records = all.slice(0, harm.step + 1);
  const steps = trace.steps.slice(0, harm.step);
  const cause = likelyCause(records, harm);
  return { trace: { ...trace, steps }, records, harm, cause, stepsFound: steps.length };
}

export function faultOfFailure({ records }: LabFailure): ProgramFault['fault'] | null {
  return records.at(-1)?.turns.find(({ fault }) => fault)?.fault?.fault ?? null;
}

/** Returns the failure to report for a recorded run of `trace`, or null if the run is reproducible and correct. */
export async function diagnose(
  sets: ProgramSets,
  trace: LabTrace,
  exchanges: readonly Exchange[],
): Promise<LabFailure | null> {
  const divergent = await divergentExchanges(sets, exchanges);
  const found = failureOfRun(runOfExchanges(trace, divergent ?? exchanges));
  // Hangs are not shrunk, because every attempt would wait for the full timeout.
  if (divergent || !found || faultOfFailure(found) === 'hang') return found;
  return (await shrunkFailure(sets, trace)) ?? found;
}

async function shrunkFailure(sets: ProgramSets, trace: LabTrace): Promise<LabFailure | null> {
  const shrunk = await sets.fresh(async (set) => {
    const failure = await set.run(explainTrace(trace));
    return failure && { failure, ...(await set.run(transcribed(replayTrace(failure.trace)))) };
  });
  if (!shrunk) return null;
  const { failure, result, exchanges } = shrunk;
  const divergent = await divergentExchanges(sets, exchanges);
  if (divergent) return failureOfRun(runOfExchanges(failure.trace, divergent));
  return result.harms.some(({ text }) => text === failure.harm.text) ? failure : null;
}
