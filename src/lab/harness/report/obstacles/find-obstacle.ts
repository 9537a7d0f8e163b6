/** Finds what keeps a run from counting towards a pass, although it has broken no guarantee. */

import type { LikelyCause, StepRecord } from '../../judge/harm.ts';
import { causeOf } from '../likely-cause.ts';
import { Arrivals } from './arrivals.ts';
import { evasionIn } from './evasion-rules.ts';
import { UnsafeSteps } from './unsafe-steps.ts';

/**
 * Returns the first evasion or unsafe step of the run. Those that concern logs count only if the run's stage `testsLogs`,
 * because a node with a no-op replicates before its author has got to that stage.
 */
export function obstacleIn(records: readonly StepRecord[], testsLogs: boolean): LikelyCause | null {
  const arrivals = new Arrivals(records);
  const unsafeSteps = testsLogs ? new UnsafeSteps(arrivals) : null;
  for (const { turns, message } of records) {
    for (const turn of turns) {
      arrivals.record(turn, message);
      const found = evasionIn(turn, arrivals, testsLogs) ?? unsafeSteps?.check(turn, message);
      if (found) return causeOf(records, { turn, rule: found, violation: found.violation });
    }
  }
  return null;
}
