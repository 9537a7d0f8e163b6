/** Tests how majorities are computed, and which members count toward them. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkConfiguration, isVoter, peersOf } from '../../../src/core/raft/configuration.ts';
import { countVotes, majority, reachedByMajority } from '../../../src/core/raft/quorum.ts';
import { fc } from '../../helpers/fast-check.ts';
import { n1, n2, n3, n4 } from './node.ts';

test('majority() returns the smallest count above half for 1 to 9 voters (3.4)', () => {
  assert.deepEqual([1, 2, 3, 4, 5, 6, 7, 8, 9].map(majority), [1, 2, 2, 3, 3, 4, 4, 5, 5]);
});

test('any two majorities share a voter, and majority() is the smallest size with that property', () => {
  for (let voters = 1; voters <= 99; voters += 1) {
    assert.ok(2 * majority(voters) > voters);
    assert.ok(2 * (majority(voters) - 1) <= voters);
  }
});

test('countVotes reports won or lost as soon as the remaining votes cannot change the result (3.4)', async () => {
  const votes = fc.array(fc.constantFrom(true, false, null), { minLength: 1, maxLength: 9 });
  await fc.assert(
    fc.property(votes, (cast) => {
      const voters = cast.map((_, at) => at);
      const answered = new Map<number, boolean>();
      for (const [voter, vote] of cast.entries()) if (vote !== null) answered.set(voter, vote);
      const wins = (open: boolean) => 2 * cast.filter((vote) => vote ?? open).length > cast.length;
      const expected = wins(false) ? 'won' : wins(true) ? 'pending' : 'lost';
      assert.equal(countVotes(voters, answered), expected);
    }),
  );
});

test('countVotes ignores the vote of a node that is not a voter (4.2.1)', () => {
  const votes = new Map([
    [n1, true],
    [n4, true],
  ]);
  assert.equal(countVotes([n1, n2, n3], votes), 'pending');
});

test('given one number per voter, such as matchIndex, reachedByMajority returns the highest that a majority has reached (3.5)', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(20), { minLength: 1, maxLength: 9 }), (values) => {
      const reached = reachedByMajority(values);
      const atLeast = (value: number) => values.filter((other) => other >= value).length;
      assert.ok(2 * atLeast(reached) > values.length);
      assert.ok(2 * atLeast(reached + 1) <= values.length);
    }),
  );
});

test('computing the quorum index (reachedByMajority) does not modify the input array', () => {
  const values = [3, 1, 2];
  reachedByMajority(values);
  assert.deepEqual(values, [3, 1, 2]);
});

test('computing the quorum index (reachedByMajority) throws on an empty array', () => {
  assert.throws(() => reachedByMajority([]), { code: 'LETO_ASSERTION' });
});

test('peersOf includes a learner, but isVoter returns false for it (4.2.1)', () => {
  const configuration = { voters: [n1, n2], learners: [n3] };
  assert.ok(isVoter(configuration, n2));
  assert.ok(!isVoter(configuration, n3));
  assert.deepEqual(peersOf(configuration, n1), [n2, n3]);
});

test('checkConfiguration throws on a configuration that lists a member twice', () => {
  checkConfiguration({ voters: [n1, n2], learners: [n3] });
  const twice = [
    { voters: [n1, n1], learners: [] },
    { voters: [n1, n2], learners: [n2] },
  ];
  for (const configuration of twice) {
    assert.throws(() => checkConfiguration(configuration), { code: 'LETO_ASSERTION' });
  }
});
