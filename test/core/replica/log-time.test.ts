/** Tests that keys expire even in an idle cluster, because the leader appends entries that carry only the current time. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { n1, n2, n3 } from '../raft/node.ts';
import { bulk, connection, missing, type ReplicaNode, threeReplicas } from './replica-node.ts';

test('in an idle cluster a key expires on every node when it is due', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set a b px 500');
  cluster.advance(300);
  for (const node of cluster.members) assert.equal(node.value('a'), 'b');
  cluster.advance(400);
  for (const node of cluster.members) assert.equal(node.replica.machine.store.size, 0);
});

test('an idle leader appends a timestamp-only log entry every 500 ms, but only while some key has a TTL', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set a b px 100000');
  cluster.advance(100);
  const { lastIndex } = cluster.leader.state.log;
  cluster.advance(5000);
  assert.equal(cluster.leader.state.log.lastIndex, lastIndex + 10);
  cluster.leader.send(connection(), 'persist a');
  cluster.advance(100);
  const idle = cluster.leader.state.log.lastIndex;
  cluster.advance(5000);
  assert.equal(cluster.leader.state.log.lastIndex, idle, 'no key has a deadline any more');
});

test('an idle leader appends only one log entry to expire several keys whose TTLs end at the same time', () => {
  const cluster = threeReplicas();
  for (const key of ['a', 'b', 'c']) cluster.leader.send(connection(), `set ${key} 1 px 200`);
  cluster.advance(100);
  const { lastIndex } = cluster.leader.state.log;
  cluster.advance(1000);
  assert.equal(cluster.leader.state.log.lastIndex, lastIndex + 1);
  assert.equal(cluster.leader.replica.machine.store.size, 0);
});

/** Returns the result of `PTTL k` as a local read on a node. */
function lifetimeMs(node: ReplicaNode): number {
  const request = node.send(connection('local'), 'pttl k');
  node.run();
  const outcome = node.outcome(request);
  assert.ok(outcome?.type === 'integer');
  return Number(outcome.value);
}

test('PTTL counts down on every node while nobody writes', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set k v px 8000');
  cluster.advance(100);
  for (let passedMs = 100; passedMs < 7500; passedMs += 400) {
    for (const node of cluster.members) {
      const errorMs = Math.abs(lifetimeMs(node) - (8000 - passedMs));
      assert.ok(errorMs < 100, `${node.id} errs by ${errorMs} ms after ${passedMs} ms`);
    }
    cluster.advance(400);
  }
});

test('leader changes do not extend the TTL of a key', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set k v px 20000');
  for (let passedMs = 0; passedMs < 18_000; passedMs += 6000) {
    const { leader } = cluster;
    const target = cluster.members.find(({ id }) => id !== leader.id)?.id ?? n1;
    leader.sendAdmin({ type: 'transfer', target });
    cluster.advance(6000);
    assert.notEqual(cluster.leader, leader);
    for (const node of cluster.members) {
      const leftMs = 20_000 - passedMs - 6000;
      assert.ok(Math.abs(lifetimeMs(node) - leftMs) < 1000, `${node.id} says ${lifetimeMs(node)}`);
    }
  }
  cluster.advance(3000);
  for (const node of cluster.members) assert.equal(node.value('k'), undefined);
});

test('the time for which all nodes were down counts, and no read sees a key that has expired in it', () => {
  const cluster = threeReplicas();
  const setAtMs = cluster.leader.state.nowMs;
  cluster.leader.send(connection(), 'set lock a px 8000');
  cluster.leader.send(connection(), 'set k v px 20000');
  cluster.advance(100);
  for (const node of cluster.members) node.restart(9000);
  cluster.elect(n1);
  const reads = cluster.members.map((node) => [node, node.send(connection(), 'get lock')] as const);
  cluster.advance(1500);
  for (const [node, read] of reads) {
    assert.deepEqual(node.outcome(read), missing);
    const lateMs = lifetimeMs(node) - (20_000 - 9000 - (node.state.nowMs - setAtMs));
    assert.ok(lateMs >= 0 && lateMs < 100, `${node.id} is ${lateMs} ms late`);
  }
});

for (const [voter, voterDownMs] of [
  ['has stayed up', null],
  ['has restarted too', 0],
] as const)
  test(`a node whose clock was set forward while it was down takes the time of a voter that ${voter}`, () => {
    for (const forwardMs of [0, 10, 100, 900, 3_600_000]) {
      const cluster = threeReplicas();
      const setAtMs = cluster.leader.state.nowMs;
      cluster.leader.send(connection(), 'set k v px 20000');
      cluster.advance(100);
      cluster.isolate(n1);
      cluster.member(n2).restart(forwardMs);
      if (voterDownMs !== null) cluster.member(n3).restart(voterDownMs);
      cluster.elect(n2);
      cluster.advance(1000);
      for (const node of [cluster.member(n2), cluster.member(n3)]) {
        const lateMs = lifetimeMs(node) - (20_000 - (cluster.member(n1).state.nowMs - setAtMs));
        assert.ok(lateMs >= 0 && lateMs < 100, `${node.id}: ${lateMs} ms late after ${forwardMs}`);
      }
    }
  });

for (const [voter, restart] of Object.entries({
  'has lost its clock mark': (node: ReplicaNode) => {
    node.clockMark = null;
    node.restart();
  },
  'has a clock from before its mark': (node: ReplicaNode) => node.restart(-3_600_000),
}))
  test(`a voter that ${voter} brings no expired key back`, () => {
    const cluster = threeReplicas();
    cluster.leader.send(connection(), 'set k v px 20000');
    cluster.advance(100);
    cluster.isolate(n1);
    cluster.member(n2).restart(60_000);
    restart(cluster.member(n3));
    cluster.elect(n2);
    cluster.advance(1000);
    for (const id of [n2, n3]) assert.equal(cluster.member(id).value('k'), undefined, id);
  });

test('a node ignores a clock mark from before the last term of its log', () => {
  const cluster = threeReplicas();
  const stale = cluster.members.map(({ clockMark }) => clockMark);
  cluster.elect(n2);
  cluster.leader.send(connection(), 'set k v px 8000');
  cluster.advance(100);
  for (const [at, node] of cluster.members.entries()) {
    node.clockMark = stale[at] ?? assert.fail();
    node.restart(9000);
  }
  cluster.advance(1500);
  for (const node of cluster.members) assert.equal(node.value('k'), 'v');
});

test('a local read does not see an expired key, even if no leader has removed it', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set k v px 1000');
  cluster.advance(100);
  const follower = cluster.member(n2);
  cluster.isolate(n2);
  cluster.advance(500);
  assert.ok(lifetimeMs(follower) > 0);
  cluster.advance(600);
  assert.equal(follower.value('k'), 'v');
  assert.equal(lifetimeMs(follower), -2);
});

test('a key expires at most one second late if all nodes restart without their clock marks', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set k v px 20000');
  cluster.advance(15_000);
  for (const node of cluster.members) {
    node.clockMark = null;
    node.restart();
  }
  cluster.advance(6000);
  for (const node of cluster.members) assert.equal(node.value('k'), undefined);
});

test('an isolated leader does not keep appending log entries in an attempt to expire a key', () => {
  const cluster = threeReplicas();
  const { leader } = cluster;
  leader.send(connection(), 'set a b px 200');
  cluster.advance(100);
  cluster.isolate(leader.id);
  const { lastIndex } = leader.state.log;
  cluster.advance(2000);
  assert.ok(leader.state.log.lastIndex <= lastIndex + 1);
});

test('the replicated clock by which keys expire does not go backwards under a new leader', () => {
  const cluster = threeReplicas();
  const old = cluster.leader;
  old.send(connection(), 'set a b px 1000');
  cluster.advance(600);
  cluster.isolate(old.id);
  cluster.advance(3000);
  const { leader } = cluster;
  assert.notEqual(leader, old);
  const atElection = leader.replica.machine.logTimeMs;
  leader.send(connection(), 'set c d');
  cluster.advance(100);
  assert.ok(leader.replica.machine.logTimeMs >= atElection);
});

test('no read after a hang sees a key that has expired during it, on the leader or on a follower', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set lock a px 1000');
  cluster.leader.send(connection(), 'set k v px 8000');
  cluster.advance(100);
  // This write is committed after the hang, but has a time from before it.
  cluster.leader.send(connection(), 'set other 1');
  for (const { replica } of cluster.members) replica.hangEnded(3000);
  const reads = cluster.members.map((node) => [node, node.send(connection(), 'get lock')] as const);
  cluster.advance(100);
  for (const [node, read] of reads) {
    assert.deepEqual(node.outcome(read), missing);
    assert.ok(Math.abs(lifetimeMs(node) - 4800) < 100, node.id);
  }
});

test('a follower that has counted a hang serves reads under a leader that has not', () => {
  const cluster = threeReplicas();
  cluster.leader.send(connection(), 'set lock a px 9000');
  cluster.advance(100);
  const follower = cluster.members.find((node) => node !== cluster.leader) ?? assert.fail();
  follower.replica.hangEnded(10_000);
  cluster.advance(100);
  const read = follower.send(connection(), 'get lock');
  cluster.advance(100);
  assert.deepEqual(follower.outcome(read), bulk('a'));
});
