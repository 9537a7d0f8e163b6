/**
 * A refused command can be in a log, inside a script or a transaction. If a later release accepted it, the log would
 * replay to a different state.
 */

import { test } from 'node:test';
import * as kv from '../../../src/core/kv/index.ts';
import { assertGolden } from '../../helpers/golden.ts';
import { readRecording } from './recordings.ts';
import { acceptedBy } from './released-refusals.ts';

const shownMax = 8;

const advice = `A released rule set accepts the calls marked + only now, and those marked - only in the latest release.
Keep the old behaviour in the released rule sets, and allow the new one in a new rule set in src/core/kv/rule-sets.ts.
If the commands are unchanged, the generated calls have changed. Record them: RECORD=1 npm test -- kv/record-release`;

/** Returns the shortest lines that `others` lacks. */
function onlyIn(lines: readonly string[], others: readonly string[]): string[] {
  const known = new Set(others);
  return lines
    .filter((line) => !known.has(line))
    .sort((a, b) => a.length - b.length)
    .slice(0, shownMax);
}

test('the released rule sets refuse exactly the calls that they refuse in the latest release', () => {
  const recorded = readRecording('kv/released-refusals');
  const releasedCount = Math.max(...recorded.map((line) => Number(line.split(' ').at(-1))));
  const accepted = acceptedBy(kv, releasedCount);
  assertGolden(onlyIn(accepted, recorded), onlyIn(recorded, accepted), advice);
});
