/** Tests a leader with a hung disk under the default options, which programs that use `leto-cluster/raft` have. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Cluster, clusterOf } from './cluster.ts';
import { n1, n2, n3 } from './node.ts';

/** Hangs the leader's disk during a write, for ten seconds. Returns the types of the messages that the node sends. */
function hangLeader(cluster: Cluster): Set<string> {
  const { leader } = cluster;
  const types = new Set<string>();
  leader.run = () => {
    const messages = [...leader.take()];
    for (const { type } of messages) types.add(type);
    return messages;
  };
  leader.raft.propose('x');
  for (let waitedMs = 0; waitedMs < 10_000; waitedMs += 50) {
    cluster.advance(50);
    leader.raft.diskWaited(50);
  }
  return types;
}

test('a leader with a hung disk stays if its pings find no majority that could replace it', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.isolate(n3);
  assert.ok(hangLeader(cluster).has('Ping'));
  assert.equal(cluster.leader.id, n1);
});

test('a leader with a hung disk stays if the disk of a voter that it needs hangs too', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  const follower = cluster.member(n3);
  follower.run = () => [...follower.take()];
  hangLeader(cluster);
  assert.equal(cluster.leader.id, n1);
});

test('a leader hands over if a voter waits for a snapshot from its hung disk', () => {
  const cluster = clusterOf(3, { trailingBytesMax: 0 });
  cluster.elect(n1);
  cluster.isolate(n3);
  cluster.leader.raft.propose('a');
  cluster.advance(2000);
  cluster.leader.snapshot('data');
  cluster.heal();
  hangLeader(cluster);
  assert.equal(cluster.leader.id, n2);
  assert.equal(cluster.member(n3).committed.filter(({ data }) => data === 'x').length, 1);
});
