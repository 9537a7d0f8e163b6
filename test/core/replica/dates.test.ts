/**
 * Tests absolute expiry times on nodes whose wall clocks differ. test/core/kv/expiry.test.ts tests
 * their effect on one store.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ReadMode } from '../../../src/core/raft/index.ts';
import { n2 } from '../raft/node.ts';
import { connection, ok, type ReplicaNode, threeReplicas } from './replica-node.ts';

const startMs = 1_700_000_000_000;

/** Returns three replicas whose wall clocks are a minute apart. */
function clusterWithDates(options = {}) {
  const cluster = threeReplicas(options);
  cluster.members.forEach((node, at) => {
    node.dateAheadMs = startMs + 60_000 * at;
  });
  cluster.advance(100);
  return cluster;
}

function ask(node: ReplicaNode, line: string, readMode: ReadMode = 'local') {
  const request = node.send(connection(readMode), line);
  node.run();
  return node.outcome(request);
}

function integer(value: number) {
  return { type: 'integer', value };
}

test("PXAT and PEXPIREAT expire a key by the leader's clock, even on nodes whose wall clocks differ", () => {
  const cluster = clusterWithDates();
  const { leader } = cluster;
  const dueMs = startMs + leader.state.nowMs + 5000;
  for (const line of [`set a 1 pxat ${dueMs}`, 'set b 1', `pexpireat b ${dueMs}`, 'set c 1'])
    leader.send(connection(), line);
  const script = "return(redis.call('pexpireat','c',ARGV[1]))";
  leader.send(connection(), `eval ${script} 0 ${dueMs}`);
  cluster.advance(100);
  for (const key of ['a', 'b', 'c']) {
    const [first, ...others] = cluster.members.map(({ replica }) =>
      replica.machine.store.deadlineMs(key),
    );
    assert.ok(first);
    assert.deepEqual(others, [first, first]);
    assert.deepEqual(ask(leader, `pexpiretime ${key}`), integer(dueMs));
  }
  cluster.advance(4500);
  assert.equal(leader.value('a'), '1');
  cluster.advance(1000);
  for (const node of cluster.members) assert.equal(node.replica.machine.store.size, 0);
});

test('PEXPIRETIME returns the exact time that was set, despite small drifts of the wall clock', () => {
  const cluster = clusterWithDates();
  const { leader } = cluster;
  const dueMs = startMs + 1_000_000;
  leader.send(connection(), `set a 1 pxat ${dueMs}`);
  for (const driftMs of [30, -40, 20]) {
    leader.dateAheadMs = startMs + driftMs;
    cluster.advance(100);
    assert.deepEqual(ask(leader, 'pexpiretime a'), integer(dueMs));
  }
  leader.dateAheadMs = startMs + 60_000;
  cluster.advance(100);
  assert.deepEqual(ask(leader, 'pexpiretime a'), integer(dueMs + 60_000));
});

test('after a leader change, all nodes return the same PEXPIRETIME if their wall clocks roughly agree', () => {
  const cluster = clusterWithDates();
  cluster.members.forEach((node, at) => {
    node.dateAheadMs = startMs + 10 * at;
  });
  const { leader } = cluster;
  const dueMs = startMs + leader.state.nowMs + 20_000;
  leader.send(connection(), `set a 1 pxat ${dueMs}`);
  cluster.advance(100);
  leader.sendAdmin({ type: 'transfer', target: n2 });
  cluster.advance(5000);
  assert.equal(cluster.leader.id, n2);
  for (const node of cluster.members)
    assert.deepEqual(ask(node, 'pexpiretime a'), integer(dueMs), node.id);
});

test('PXAT works on a write that is split across several log entries', () => {
  const cluster = clusterWithDates({ commandBytesPerEntryMax: 1000 });
  const { leader } = cluster;
  const dueMs = startMs + leader.state.nowMs + 5000;
  const request = leader.send(connection(), `set a ${'v'.repeat(5000)} pxat ${dueMs}`);
  cluster.advance(200);
  assert.deepEqual(leader.outcome(request), ok);
  assert.deepEqual(ask(leader, 'pexpiretime a'), integer(dueMs));
});
