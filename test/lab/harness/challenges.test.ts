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

/** Each challenge's last hint, piece by piece, with the buttons that a player presses for the piece. */
const lastHints: Readonly<Record<string, readonly (readonly [words: string, steps: string])[]>> = {
  'vote-restriction': [
    ['Write at n1, and deliver it to n2.', 's1_x_1-d12A'],
    ['Then let n3 time out, and deliver its RequestVote.', 't3-d32V'],
  ],
  'persistent-vote': [
    ['Let n1 and n3 time out.', 't1-t3'],
    ['n2 votes for n1, restarts, and votes for n3.', 'd12V-r2-d32V'],
    ['Then write at n1, and deliver the write to n2.', 's1_x_1-d12A'],
  ],
  'conflict-truncation': [
    ['Send a heartbeat, and then a write.', 'h1-s1_x_1'],
    ['Deliver the write to n2 first, and the heartbeat second.', 'd12A-d12A'],
    ['Now only n1 has the entry, so let n3 time out,', 't3'],
    ['and deliver its RequestVote to n2.', 'd32V'],
  ],
  'consistency-check': [
    ['Write at n1, and deliver nothing.', 's1_x_1'],
    ['Let n2 time out, and get the vote of n3.', 't2-d23V'],
    ['Write at n2, and deliver that to n3,', 's2_x_2-d23A'],
    ['followed by a heartbeat, which announces the commit.', 'h2-d23A'],
    ['Let n3 time out, and get the vote of n2.', 't3-d32V'],
    ['Then deliver the AppendEntries of n3 to n1.', 'd31A'],
  ],
  'own-term-commit': [
    ['Write at n1, and deliver nothing.', 's1_x_1'],
    ['Let n3 time out, and deliver both its RequestVotes.', 't3-d32V-d31V'],
    ['Write at n3, and deliver nothing.', 's3_x_2'],
    ['Let n1 time out, and deliver both its RequestVotes.', 't1-d13V-d12V'],
    ['Deliver its AppendEntries to n2 twice, which commits the old entry.', 'd12A-d12A'],
    ['Then let n3 time out, and get the vote of n2.', 't3-d32V'],
  ],
  'random-timeouts': [
    ['Restart n3, so that its timer equals that of n2.', 'r3'],
    ['Then kill n1, and let time run.', 'k1-cl'],
  ],
};

/** Asserts that the page offers each of the steps, and that the last one solves the challenge. */
function assertSolves(challenge: Challenge, steps: readonly LabStep[]): void {
  const { win, start, records } = playChallenge(challenge, steps);
  assert.equal(win?.step, start + steps.length);
  assert.ok(records.every(({ isSkipped }) => !isSkipped));
  for (const [at, step] of steps.entries()) {
    const offered = movesAfter(challenge, steps.slice(0, at));
    assert.ok(
      offered.some((move) => isDeepStrictEqual(move, step)),
      `step ${at + 1}`,
    );
  }
}

for (const challenge of challenges) {
  const { name } = challenge;
  const solution = stepsOfText(challenge.solution);

  test(`lab challenge ${name}: the reference solution uses only steps that a student can choose, and breaks Raft at its last step`, () => {
    assertSolves(challenge, solution);
    const page = readFileSync(join(root, 'docs/teaching/challenges.md'), 'utf8');
    assert.match(page, new RegExp(`^\\| \`${name}\` .* ${solution.length} steps \\|$`, 'm'));
  });

  test(`lab challenge ${name}: following the last hint solves it`, () => {
    const pieces = lastHints[name] ?? [];
    assert.equal(pieces.map(([words]) => words).join(' '), challenge.hints.at(-1));
    const steps = pieces.flatMap(([, text]) => stepsOfText(text));
    assertSolves(challenge, steps);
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
