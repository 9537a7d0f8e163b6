/** Tests Figure 8 of the extended paper (Figure 3.7 of the dissertation). S1 to S5 are n1 to n5. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message } from '../../../src/core/raft/index.ts';
import { type Cluster, clusterWith } from './cluster.ts';
import { bare, n1, n2, n3, n4, n5 } from './node.ts';

function carries(index: number) {
  return (message: Message) =>
    message.type === 'AppendEntries' && message.entries.some((entry) => entry.index === index);
}

/**
 * Plays the figure up to step (c). In (a), S1 led term 2 and replicated its entry to S2. In (b), S5
 * led term 3 and appended a different entry at the same index. In (c), S1 leads term 4 and
 * replicates its old entry to S3 and S4, but not its new one.
 */
function clusterAtStepC(): Cluster {
  const options = { ...bare, appendBytesMax: 1 };
  const logs = [[1, 2], [1, 2], [1], [1], [1, 3]];
  const cluster = clusterWith(logs.map((log) => ({ log, currentTerm: 3, options })));
  cluster.campaign(n1);
  cluster.deliver();
  cluster.deliver();
  assert.equal(cluster.leader.id, n1);
  cluster.deliver(({ to }) => to === n3 || to === n4);
  cluster.drop(carries(3));
  cluster.deliver(({ to }) => to === n1);
  cluster.deliver(carries(2));
  cluster.deliver(({ to }) => to === n1);
  assert.deepEqual(
    cluster.members.map((node) => node.log),
    [
      [1, 2, 4],
      [1, 2],
      [1, 2],
      [1, 2],
      [1, 3],
    ],
  );
  return cluster;
}

test('Figure 8 (c): the leader of term 4 does not commit an entry of term 2, although a majority holds it (3.6.2)', () => {
  const cluster = clusterAtStepC();
  const { progress } = cluster.leader.state.leadership ?? {};
  assert.deepEqual([progress?.get(n3)?.matchIndex, progress?.get(n4)?.matchIndex], [2, 2]);
  for (const node of cluster.members) assert.equal(node.state.commitIndex, 0);
});

test('Figure 8 (d): if S1 fails, S5 can be elected and overwrite the uncommitted entry of term 2 (3.6.2)', () => {
  const cluster = clusterAtStepC();
  cluster.drop();
  cluster.isolate(n1);
  cluster.elect(n5);
  cluster.heal();
  cluster.advance(200);
  for (const node of cluster.members) {
    assert.deepEqual(node.log, [1, 3, 5]);
    assert.equal(node.state.commitIndex, 3);
  }
});

test('Figure 8 (e): committing the entry of term 4 also commits the entry of term 2, and S5 cannot be elected', () => {
  const cluster = clusterAtStepC();
  cluster.deliver(({ to }) => to === n3 || to === n4);
  cluster.deliver(({ to }) => to === n1);
  assert.equal(cluster.leader.state.commitIndex, 3);
  cluster.drop();
  cluster.isolate(n1);
  cluster.campaign(n5);
  cluster.settle();
  assert.notEqual(cluster.member(n5).state.role, 'leader');
  cluster.elect(n3);
  cluster.heal();
  cluster.advance(200);
  for (const node of cluster.members) assert.deepEqual(node.log.slice(0, 3), [1, 2, 4]);
  assert.equal(cluster.member(n2).state.commitIndex, 4);
});
