/** Checks that the search behind the "Find it for me" button solves every challenge. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertPresent } from '../../../src/core/base/index.ts';
import {
  type Challenge,
  challengeStepsMax,
  challenges,
  type FoundSolution,
  type LabStep,
  playChallenge,
  SolutionSearch,
  stepsAsText,
  stepsOfText,
} from '../../../src/lab/harness/index.ts';

function searched(challenge: Challenge, steps: readonly LabStep[]): FoundSolution {
  const search = new SolutionSearch(challenge, steps);
  let result = search.proceed();
  while (result === 'searching') result = search.proceed();
  return assertPresent(result, 'the search finds a solution');
}

for (const challenge of challenges) {
  test(`break-Raft challenge ${challenge.name}: the solver extends the player's first move to a winning sequence`, () => {
    const own = stepsOfText(challenge.solution).slice(0, 1);
    const { steps, keptSteps } = searched(challenge, own);
    assert.deepEqual([keptSteps, steps[0]], [1, own[0]]);
    assert.ok(playChallenge(challenge, stepsOfText(stepsAsText(steps))).win);
  });
}

test('the challenge solver searches from the starting position if the player has no moves left', () => {
  const challenge = assertPresent(challenges[0], 'there are challenges');
  const own = Array.from({ length: challengeStepsMax }, () => stepsOfText('r2')).flat();
  const { steps, keptSteps } = searched(challenge, own);
  assert.equal(keptSteps, 0);
  assert.ok(playChallenge(challenge, steps).win);
});
