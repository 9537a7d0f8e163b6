/** Checks that each challenge can be won, and only because one of Raft's rules has been removed. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { assertPresent, Prng } from '../../../src/core/base/index.ts';
import {
  type Challenge,
  challenges,
  type LabMoment,
  type LabStep,
  letTimeRun,
  messageMoves,
  nodeMoves,
  PaperRaft,
  playChallenge,
  playRestored,
  stepsAsText,
  stepsOfText,
} from '../../../src/lab/harness/index.ts';
import { root } from '../../product/style/source-files.ts';

function named(name: string): Challenge {
  return assertPresent(
    challenges.find((one) => one.name === name),
    'the challenge exists',
  );
}

function movesAt(moment: LabMoment): LabStep[] {
  const ofNodes = moment.nodes.map((node) => nodeMoves(moment, node));
  const ofMessages = moment.messages.map((message) => messageMoves(moment, message));
  const all = [...ofNodes, ...ofMessages].flatMap((moves) => Object.values(moves));
  return [letTimeRun, ...all.filter((move) => move !== null)];
}

function movesAfter(challenge: Challenge, steps: readonly LabStep[]): LabStep[] {
  const last = playChallenge(challenge, steps).records.at(-1);
  return last ? movesAt(last.after) : [];
}

for (const challenge of challenges) {
  const { name } = challenge;
  const solution = stepsOfText(challenge.solution);

  test(`lab challenge ${name}: the reference solution uses only steps that a student can choose, and breaks Raft at its last step`, () => {
    const { win, start, records } = playChallenge(challenge, solution);
    assert.equal(win?.step, start + solution.length);
    assert.ok(records.every(({ isSkipped }) => !isSkipped));
    for (const [at, step] of solution.entries()) {
      const offered = movesAfter(challenge, solution.slice(0, at));
      assert.ok(
        offered.some((move) => isDeepStrictEqual(move, step)),
        `step ${at + 1}`,
      );
    }
    const page = readFileSync(join(root, 'docs/teaching/challenges.md'), 'utf8');
    assert.match(page, new RegExp(`^\\| \`${name}\` .* ${solution.length} steps \\|$`, 'm'));
  });

  test(`lab challenge ${name}: the steps that break Raft with one rule removed do no harm to correct Raft`, () => {
    const { harms, difference } = playRestored(challenge, solution);
    assert.deepEqual(harms, []);
    assert.match(difference?.text ?? '', /^With the rule, n\d .*\. Without it, n\d /);
  });
}

test("a lab challenge that removes a Raft rule reports the first step at which the missing rule changes a node's state", () => {
  const challenge = named('persistent-vote');
  assert.deepEqual(playRestored(challenge, stepsOfText('t1-t3-d12V-r2-d32V')).difference, {
    step: 4,
    text: 'With the rule, n2 has voted for n1. Without it, n2 knows of no vote.',
  });
  assert.equal(playRestored(challenge, stepsOfText('t1-t3-d12V')).difference, null);
});

test("a student cannot solve the lab's challenge about unpersisted votes just by electing two leaders", () => {
  const { harms, win } = playChallenge(named('persistent-vote'), stepsOfText('t1-t3-d12V-r2-d32V'));
  assert.deepEqual([harms.map(({ guarantee }) => guarantee), win], [['election-safety'], null]);
});

test("a student cannot solve the lab's challenge to stall elections just by killing nodes", () => {
  for (const text of ['k1-cl', 'r1-cl', 'k1-k2-cl'])
    assert.equal(playChallenge(named('random-timeouts'), stepsOfText(text)).win, null, text);
});

test("correct Raft still elects a leader after random steps in the lab's election timeout challenge", () => {
  const challenge = named('random-timeouts');
  const prng = new Prng(1);
  for (let round = 0; round < 60; round += 1) {
    const steps: LabStep[] = [];
    while (steps.length < round % 6) steps.push(prng.pick(movesAfter(challenge, steps)));
    const ending = stepsOfText('r1-r2-r3-cl-k1-r2-r3-cl');
    assert.deepEqual(playChallenge(challenge, [...steps, ...ending], PaperRaft).harms, []);
  }
});

test('every kind of challenge step round-trips through the text format used in challenge URLs', () => {
  const text = 't1-h2-k3-r1-s1_x_12-g2_calm-cl-cw-cr-x12VRp0-d21AR-d13Am2oe1c-d32Vp11';
  assert.equal(stepsAsText(stepsOfText(text)), text);
});

test('a link holds up to 200 steps, and a damaged step is named by its number', () => {
  const repeated = (count: number) => stepsOfText(Array(count).fill('t1').join('-'));
  assert.deepEqual([repeated(0).length, repeated(200).length], [0, 200]);
  assert.throws(() => repeated(201), /more than 200 steps/);
  assert.throws(() => stepsOfText('t1-t4'), /step 2 was cut/);
});
