/** Tells what an exploration has found, in the application's terms. */

import { LetoError, shortened, thrownMessage } from '../../../core/base/index.ts';
import type { ExploreSettings } from './explore-options.ts';
import type { FaultName } from './plan.ts';

/** One run of `explore` with a fault. */
export interface ExploreRun {
  readonly fault: FaultName;
  /** The command's name and first key, as in `SET mutex:stock`. A transaction is `MULTI` and its first command. */
  readonly command: string;
  /** The value of the option `only` that repeats this run. */
  readonly only: string;
}

/** A run of `explore` that has failed. */
export interface ExploreFailure extends ExploreRun {
  /** What the scenario has thrown, or a `LetoError` if the operation never settled or the fault never hit. */
  readonly error: unknown;
}

/** The error with which `explore` rejects if a run has failed. Its `cause` is the error of the first failure. */
export interface ExploreError extends LetoError {
  readonly failures: readonly ExploreFailure[];
  readonly runs: number;
}

/** A failure, with the words that say what the application has met. */
export interface Finding {
  readonly failure: ExploreFailure;
  readonly circumstance: string;
}

const errorLengthMax = 600;
const listedFailuresMax = 5;

export function describeFault(
  { fault, command }: ExploreRun,
  { hangMs, outageMs }: ExploreSettings,
): string {
  return {
    'lost-request': `${command} was lost on its way, and the connection closed`,
    'lost-reply': `the reply to ${command} was lost`,
    demotion: `the primary was demoted just before ${command}`,
    outage: `Redis went down for at least ${outageMs} ms just before ${command}, and restarted`,
    hang: `Redis hung for ${hangMs} ms at ${command}`,
  }[fault];
}

export function describeFinding({ circumstance, failure }: Finding): string {
  return `${circumstance} (only: ${JSON.stringify(failure.only)})`;
}

export function describeError(error: unknown): string {
  return shortened(thrownMessage(error).trim(), errorLengthMax);
}

export function toExploreError(
  [first, ...others]: readonly [Finding, ...Finding[]],
  runs: number,
): ExploreError {
  const { error, only } = first.failure;
  const listed = others
    .slice(0, listedFailuresMax)
    .map((finding) => `- ${describeFinding(finding)}`);
  const unlisted = others.length - listed.length;
  const lines = [
    `the scenario failed when ${first.circumstance}: ${describeError(error)}`,
    `To repeat just that run, add the option only: ${JSON.stringify(only)}`,
    ...(others.length > 0 ? ['It also failed when:', ...listed] : []),
    ...(unlisted > 0 ? [`- and in ${unlisted} more runs, which the error's failures list`] : []),
  ];
  const failures = [first, ...others].map(({ failure }) => failure);
  return Object.assign(new LetoError('LETO_SCENARIO_FAILED', lines.join('\n')), {
    failures,
    runs,
    cause: error,
  });
}
