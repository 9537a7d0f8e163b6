import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LogTerms, logTermsOf } from '../../../src/core/telemetry/log-terms.ts';
import { appendEntries } from '../raft/messages.ts';
import { entriesOf, Node, n1, n2 } from '../raft/node.ts';

test('the cached first index of each term stays correct as the Raft log grows and is truncated', () => {
  const node = new Node({ log: [1, 1, 2] });
  const terms = new LogTerms();
  const steps: [prev: [number, number], terms: number[], leaderTerm: number][] = [
    [[3, 2], [2, 2], 3],
    [[5, 2], [3], 3],
    [[3, 2], [4, 4, 4], 4],
    [[6, 4], [4], 4],
    [[2, 1], [5], 5],
  ];
  assert.deepEqual(terms.of(node.state.log), logTermsOf(node.state.log));
  for (const [prev, added, leaderTerm] of steps) {
    const entries = entriesOf(added, prev[0] + 1);
    node.step(appendEntries(n2, n1, leaderTerm, { prev, entries }));
    node.run();
    assert.deepEqual(terms.of(node.state.log), logTermsOf(node.state.log), node.log.join(' '));
  }
});
