import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CommitSampler } from '../../../src/core/telemetry/commit-sampler.ts';
import { clusterWith } from '../raft/cluster.ts';
import { n1, n2, n3 } from '../raft/node.ts';

function newCluster() {
  const cluster = clusterWith([{}, {}, {}]);
  cluster.elect(n1);
  const { leader } = cluster;
  const sampler = new CommitSampler();
  const commit = (nowMs: number) => {
    leader.raft.propose('x');
    cluster.settle();
    return sampler.take(leader.state, () => nowMs);
  };
  return { cluster, leader, sampler, commit };
}

test('an entryCommitted event names the committed entry and the voters that store it', () => {
  const { cluster, commit } = newCluster();
  cluster.isolate(n3);
  assert.deepEqual(commit(0), [
    {
      type: 'entryCommitted',
      index: 2,
      term: 1,
      reason: { type: 'stored', storedBy: [n1, n2], voters: 3 },
    },
  ]);
});

test('an entryCommitted event is emitted only by a leader that has committed new entries', () => {
  const { cluster, leader, sampler, commit } = newCluster();
  commit(0);
  assert.deepEqual(sampler.take(leader.state, assert.fail), []);
  assert.deepEqual(new CommitSampler().take(cluster.member(n2).state, assert.fail), []);
});

test('commit events are rate-limited to a burst of five, then one per second', () => {
  const { commit } = newCluster();
  const countAt = (nowMs: number) => Array.from({ length: 9 }, () => commit(nowMs)).flat().length;
  assert.deepEqual([0, 10, 1000, 2000, 60_000].map(countAt), [5, 0, 1, 1, 5]);
});
