/**
 * Shared by the tests that grade real Raft libraries. The libraries were not written for the lab,
 * and their adapters only translate messages. So if one fails or gets a warning, suspect the grader
 * first, and do not change the adapter just to satisfy it.
 */

import assert from 'node:assert/strict';
import type { LabGrade } from '../../../src/programs/library/lab.ts';

/**
 * Asserts that each stage passed and met its coverage goals, with no warnings except the `known`
 * ones.
 */
export function assertPassed(
  { failure, departures, stages }: LabGrade,
  known: RegExp[] = [],
): void {
  assert.ok(!failure, failure?.lines.join('\n'));
  const warnings = departures.filter(({ text }) => !known.some((one) => one.test(text)));
  assert.equal(warnings.length, 0, warnings.flatMap(({ lines }) => lines).join('\n'));
  assert.deepEqual(
    stages.filter(({ unreached }) => unreached.length > 0),
    [],
  );
}
