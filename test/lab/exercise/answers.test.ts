/** Tests the words in which a table of logs is answered. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answersOf, readTable, solveTable } from '../../../src/lab/harness/exercise/index.ts';
import { paperTables } from '../../../src/lab/page/browser/exercise/paper-tables.ts';

function answerLines(text: string): string[][] {
  return answersOf(solveTable(readTable(text))).map(({ verdict, claims }) => [
    verdict,
    ...claims.flatMap(({ text, details }) => [text, ...details]),
  ]);
}

test("the paper's figures get the paper's answers", () => {
  const verdicts = Object.values(paperTables).map((text) =>
    answerLines(text).map(([verdict]) => verdict),
  );
  assert.deepEqual(verdicts, [
    ['Yes.', 'top, a, c and d.', 'Entries 1 to 9, with the terms 1 1 1 4 4 5 5 6 6.'],
    ['Yes.', 'S1, S2, S3 and S5.', 'Entry 1, with term 1.'],
    ['Yes.', 'S1, S2 and S3.', 'Entries 1 to 3, with the terms 1 2 4.'],
  ]);
});

test('Figure 8 (c) gets the history that the paper tells, and the loss of Figure 8 (d)', () => {
  const [past, , safety] = answerLines(paperTables['Figure 8 (c)']);
  assert.deepEqual(past?.slice(2, -1), [
    'Term 1: S1 is elected by S1, S2 and S3, and writes entry 1. It copies its log to S2, S3, S4 and S5.',
    'Term 2: S1 is elected by S1, S2 and S3, and writes entry 2. It copies its log to S2.',
    'Term 3: S5 is elected by S3, S4 and S5, and writes entry 2.',
    'Term 4: S1 is elected by S1, S2 and S3, and writes entry 3. It copies its log up to entry 2 to S3.',
  ]);
  assert.deepEqual(safety?.slice(2, 5), [
    'Every node has the safe entries, so no leader can bring one that conflicts with them.',
    'Entry 2 with term 2 is on a majority (S1, S2 and S3), and can still be lost, with all that follows it:',
    'Term 5: S5 is elected by S2, S3 and S5. It copies its log to S1, S2 and S3, which overwrites entries there.',
  ]);
});

test('a history names the terms without a leader, and each refusal has its reason', () => {
  const [past, election] = answerLines('a: 1 1 1; b: 1 4; c: 1; d: 1; e:');
  assert.equal(past?.[3], 'Terms 2 and 3: nobody is elected.');
  assert.deepEqual(election?.slice(-5), [
    'd can win, with 3 votes: c, d and e.',
    'b (last term 4) refuses, because d (last term 1) is less up to date.',
    'a (last index 3) refuses, because d (last index 1) has the same last term, but a shorter log.',
    'e cannot win, with only its own vote.',
    'a (last term 1), b (last term 4), c (last term 1) and d (last term 1) refuse, because e (no entry) is less up to date.',
  ]);
});

test('each kind of impossible table gets its own reason', () => {
  const reasons = {
    '1 3 2; 1; 1': /^n1 has term 2 at index 3, after term 3\. Terms never fall/,
    '1 3; 2 3; 1':
      /^n1 and n2 both have term 3 at index 2, so by Log Matching .* differ at index 1\./,
    '3 4; 2 3; 2': /^n1 has term 3 at index 1, and n2 has it at index 2\. A term has one leader/,
    '1 1 1; 2 3 3; 1 1 4':
      /entry 3 with term 4\. .* the log \[1 1\], but the logs \[1 1 1\] \(now on n1\) and \[2 3 3\] .* at least 2 of the 3 nodes/,
    '1; 1; 2 2; 2 3':
      /entry 1 with term 2\. .* an empty log, but n1 and n2 already had entry 1 with term 1\. So 2 of the 4 .* the leader of term 3 did not have it, and in term 4, n3 and n4 would have refused/,
    '-; 1; 3; 2 2; 2 4':
      /n4 and n5 cannot have got entry 1 with term 2 later: n5 needed it to lead term 4/,
    '1; 1; 3; 2 2; 2 5':
      /n1 and n2 cannot .*: term 4 is needed to copy the log of n4, and the leader of term 5/,
  };
  for (const [text, reason] of Object.entries(reasons)) {
    const [verdict, sentence = ''] = answerLines(text)[0] ?? [];
    assert.equal(verdict, 'No.');
    assert.match(sentence, reason);
  }
});

test('a name that calls its node the leader is said to be unchecked', () => {
  const [past] = answerLines('leader: 1 1; S2: 1 1; S3: 1');
  assert.match(past?.at(-1) ?? '', /^"leader" is read as a mere name\./);
});

test('safe entries that not all nodes have are explained by the votes that a candidate needs', () => {
  const [, , safety] = answerLines(paperTables['Figure 8 (e)']);
  assert.match(safety?.[2] ?? '', /^No candidate gets a majority without one of S1, S2 and S3\./);
});

test('each row that breaks a rule for logs is named with its reason, and no other', () => {
  const [past = []] = answerLines(
    'boss: 1 4 4 6; kim: 1 2 4; lee: 1 3 5 6; max: 1 4 2; ned: 1 1 1',
  );
  assert.deepEqual(
    past.map((line) => line.split(/[,.]/)[0]),
    [
      'No',
      'max has term 2 at index 3',
      'boss and kim both have term 4 at index 3',
      'boss and lee both have term 6 at index 4',
    ],
  );
});

test('one log or two are only checked against the rules for logs', () => {
  const verdicts = (text: string) => answerLines(text).map(([verdict]) => verdict);
  assert.deepEqual(['1 1 3', '1 3 1', '1 2; 1 3', '1 3; 2 3'].map(verdicts), [
    ['Yes.'],
    ['No.'],
    ['Yes.'],
    ['No.'],
  ]);
});

test('a crashed node neither votes nor stands, and changes no other verdict', () => {
  const verdicts = (text: string) => answerLines(text).map(([verdict]) => verdict);
  const [past, , safety] = verdicts('1 2; 1 2 2; 1');
  assert.deepEqual(verdicts('1 2; 1 2 2 (dead); 1'), [past, 'n1.', safety]);
  assert.deepEqual(verdicts('1 2; 1 2 2; 1 (down)'), [past, 'n2.', safety]);
  assert.deepEqual(verdicts('1 2 (crashed); 1 2 2; 1 (crashed)'), [past, 'Nobody.', safety]);
});

test('an entry that is not safe is either open, with a run that commits it, or can never be committed', () => {
  const [, , safety = []] = answerLines(paperTables['Figure 7']);
  assert.deepEqual(
    safety.filter((line) => /^Entr.* be /.test(line)),
    [
      'Entry 10 with term 6 is only on top, c and d, and can be lost, with all that follows it:',
      'Entries 10 and 11 of c can also be committed, so they are open:',
      'Entries 10 to 12 of d can also be committed, so they are open:',
      'Entry 6 with term 4 can never be committed, nor can any that follows it, because e can never win an election with it. One way to lose it:',
      'Entry 4 with term 2 can never be committed, nor can any that follows it, because f can never win an election with it. One way to lose it:',
    ],
  );
});
