/**
 * Tests log time, the cluster's clock that log entries carry and by which keys expire. It must never run ahead, or keys
 * would expire early. Absolute times, as in PEXPIREAT, must never be converted to it while it lags.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeTime } from '../../../src/core/kv/index.ts';
import { sessionTtlMs } from '../../../src/core/kv/machine/sessions.ts';
import type { Entry, LogIndex, Message, NodeId, Term } from '../../../src/core/raft/index.ts';
import type { ReplicaOptions } from '../../../src/core/replica/index.ts';
import { Cluster } from '../raft/cluster.ts';
import { n1, n2, n3 } from '../raft/node.ts';
import { bulk, connection, ok, ReplicaNode, threeReplicas } from './replica-node.ts';

type Replicas = Cluster<ReplicaNode>;

const startMs = 1_700_000_000_000;

/**
 * Asserts that the key `lock` expires, but not before `lifetimeMs` has passed. The tolerance, 1% plus 2 ms, is the
 * clock drift that the Redlock locking algorithm allows.
 */
function assertLifetime(cluster: Replicas, sentAtMs: number, lifetimeMs: number): void {
  const isThere = () => cluster.leader.value('lock') !== undefined;
  assert.ok(isThere());
  while (isThere() && cluster.nowMs < sentAtMs + 3 * lifetimeMs) cluster.advance(10);
  const livedMs = cluster.nowMs - sentAtMs;
  assert.ok(livedMs >= lifetimeMs * 0.99 - 2, `the key lived for ${livedMs} ms`);
  assert.ok(!isThere(), 'the key never expires');
}

function transfer(cluster: Replicas, target: NodeId): void {
  cluster.leader.sendAdmin({ type: 'transfer', target });
  cluster.advance(100);
  assert.equal(cluster.leader.id, target);
}

function withDates(options: Partial<ReplicaOptions> = {}): Replicas {
  const cluster = threeReplicas(options);
  for (const node of cluster.members) node.dateAheadMs = startMs;
  cluster.advance(100);
  return cluster;
}

/**
 * Runs an election, and stops as soon as the node has won, before it commits or applies anything.
 */
function win(cluster: Replicas, id: NodeId): ReplicaNode {
  cluster.campaign(id);
  const node = cluster.member(id);
  while (node.state.role !== 'leader') assert.ok(cluster.deliver() > 0, `${id} was not elected`);
  return node;
}

/**
 * Sends commands that use wall-clock time to a new leader, and checks their timestamps and TTLs.
 */
function assertDatesAreRight(cluster: Replicas, leader: ReplicaNode): void {
  const sentAtMs = cluster.nowMs;
  const dateMs = startMs + sentAtMs;
  const send = (line: string) => leader.send(connection(), line);
  const set = send(`set lock mine pxat ${dateMs + 2000}`);
  const xadd = send('xadd events * a b');
  const time = send("eval return(redis.call('time')[1]) 0");
  cluster.settle();
  assert.deepEqual(leader.outcome(set), ok);
  assert.deepEqual(leader.outcome(xadd), bulk(`${dateMs}-0`));
  assert.deepEqual(leader.outcome(time), bulk(String(Math.floor(dateMs / 1000))));
  const [ttl, date] = [send('pttl lock'), send('pexpiretime lock')];
  cluster.settle();
  assert.deepEqual(leader.outcome(ttl), { type: 'integer', value: 2000 });
  assert.deepEqual(leader.outcome(date), { type: 'integer', value: dateMs + 2000 });
  assertLifetime(cluster, sentAtMs, 2000);
}

function writeFor(cluster: Replicas, ms: number, line = 'incr n'): void {
  for (let passedMs = 0; passedMs < ms; passedMs += 1000) {
    cluster.advance(1000, 50);
    cluster.leader.send(connection(), line);
    cluster.settle();
  }
}

const logs: Record<string, [Partial<ReplicaOptions>, string]> = {
  'a log and no snapshot': [{}, 'incr n'],
  'a log that was evicted from memory': [{ evictLogBytesMin: 0, shownBytesMin: 0 }, 'incr n'],
  'a snapshot and a log': [{ snapshotLogEntriesMin: 18 }, 'incr n'],
  'commands that are split across log entries': [
    { commandBytesPerEntryMax: 20 },
    `set k ${'v'.repeat(50)}`,
  ],
};

for (const [name, [options, line]] of Object.entries(logs)) {
  test(`TIME, stream ids and TTLs match the wall clock right after all nodes restart with ${name}`, () => {
    const cluster = withDates(options);
    writeFor(cluster, 30_000, line);
    for (const node of cluster.members) node.restart();
    assertDatesAreRight(cluster, win(cluster, n2));
  });
}

test("a new leader keeps TIME, stream ids and TTLs in line with the wall clock, even if its log's timestamps go backwards", () => {
  const node = new ReplicaNode({ id: n2, voters: [n1, n2, n3] });
  // A leader of release 0.1.0 could send and log a timestamp that was lower than one already in its log.
  node.step(appendEntries(1, 200, [timeEntry(1, 30_000), timeEntry(2, 200)]));
  node.run();
  const others = [n1, n3].map((id) => new ReplicaNode({ id, voters: [n1, n2, n3] }));
  const cluster = new Cluster([node, ...others]);
  node.dateAheadMs = startMs;
  assertDatesAreRight(cluster, win(cluster, n2));
});

test("a restarted node stops using a log entry's timestamp for expiring keys once a new leader overwrites that entry", () => {
  const node = new ReplicaNode({ id: n2, voters: [n1, n2, n3] });
  node.step(appendEntries(1, 60_000, [timeEntry(1, 60_000)]));
  node.run();
  node.restart();
  assert.equal(node.replica.logTimeMs, 60_000);
  node.step(appendEntries(2, 1000, [{ ...timeEntry(1, 1000), term: 2 as Term }]));
  node.run();
  const others = [n1, n3].map((id) => new ReplicaNode({ id, voters: [n1, n2, n3] }));
  const cluster = new Cluster([node, ...others]);
  assert.equal(win(cluster, n2).replica.logTimeMs, 1000 + cluster.nowMs);
});

test('a follower that has been running longer than its leader does not expire a key early after it becomes leader', () => {
  const cluster = threeReplicas();
  for (const node of cluster.members) node.restart();
  cluster.isolate(n1, n2, n3);
  cluster.advance(300);
  for (const id of [n1, n3]) cluster.member(id).restart();
  cluster.heal();
  cluster.elect(n1);
  const sentAtMs = cluster.nowMs;
  cluster.leader.send(connection(), 'set lock a nx px 4000');
  transfer(cluster, n2);
  assertLifetime(cluster, sentAtMs, 4000);
});

test('a follower whose clock runs fast does not expire a key early after it becomes leader', () => {
  const cluster = threeReplicas();
  const fast = cluster.member(n2);
  const setClock = fast.setClock.bind(fast);
  fast.setClock = (nowMs) => setClock(nowMs * 1.009);
  cluster.advance(60_000, 50);
  const sentAtMs = cluster.nowMs;
  cluster.leader.send(connection(), 'set lock a px 1000');
  transfer(cluster, n2);
  assertLifetime(cluster, sentAtMs, 1000);
});

/**
 * Returns a cluster in which n3's log time (the clock by which keys expire) is `lostMs` ahead. n3 keeps counting while
 * it is isolated, whereas the others restart and fall back to the last timestamp in their logs.
 */
function withN3Ahead(lostMs: number, options: Partial<ReplicaOptions> = {}): Replicas {
  const cluster = threeReplicas(options);
  cluster.isolate(n3);
  cluster.advance(lostMs, lostMs / 10);
  for (const id of [n1, n2]) cluster.member(id).restart();
  cluster.elect(n1);
  return cluster;
}

test('a node whose clock is ahead does not expire keys early after it catches up from a snapshot and becomes leader', () => {
  const cluster = withN3Ahead(60_000, { trailingBytesMax: 0 });
  const { leader } = cluster;
  const sentAtMs = cluster.nowMs;
  leader.send(connection(), 'set lock a px 4000');
  cluster.settle();
  const follower = cluster.member(n3);
  const step = follower.step.bind(follower);
  follower.step = (message) => {
    if (message.type !== 'AppendEntries') step(message);
  };
  cluster.heal();
  leader.sendAdmin({ type: 'snapshot' });
  cluster.advance(100);
  assert.equal(follower.value('lock'), 'a');
  cluster.isolate(n1);
  follower.step = step;
  cluster.elect(n3);
  assertLifetime(cluster, sentAtMs, 4000);
});

test("a follower adopts a new leader's time for expiring keys only after that leader has overwritten the follower's conflicting entries", () => {
  const node = new ReplicaNode({ id: n2, voters: [n1, n2, n3] });
  node.step(appendEntries(1, 1000, [timeEntry(1, 1000)]));
  node.step({ ...appendEntries(2, 60_000), from: n3 });
  assert.equal(node.replica.logTimeMs, 1000);
  const noop: Entry = { index: 1 as LogIndex, term: 2 as Term, kind: 'noop', data: '' };
  node.step({ ...appendEntries(2, 60_000, [noop]), from: n3 });
  assert.equal(node.replica.logTimeMs, 60_000);
});

test("a retried write takes effect only once, even if the new leader's clock is far ahead", () => {
  const cluster = withN3Ahead(2 * sessionTtlMs);
  const session = { id: 'client', serial: 1 };
  cluster.leader.send(connection(), 'incr n', session);
  cluster.heal();
  cluster.advance(200);
  transfer(cluster, n3);
  cluster.leader.send(connection(), 'incr n', session);
  cluster.advance(100);
  assert.equal(cluster.leader.value('n'), '1');
});

test("a duplicate or reordered AppendEntries does not move a follower's key expiry clock backwards", () => {
  const node = new ReplicaNode({ id: n2, voters: [n1, n2, n3] });
  node.step(appendEntries(1, 1000));
  node.setClock(100);
  for (const sentMs of [1000, 950]) node.step(appendEntries(1, sentMs));
  assert.equal(node.replica.logTimeMs, 1100);
  node.step(appendEntries(1, 1090));
  assert.equal(
    node.replica.logTimeMs,
    1090,
    'a newer message does, since the leader may be slower',
  );
});

test("a new leader whose wall clock is slightly behind the old leader's does not expire keys early", () => {
  const cluster = withDates();
  cluster.member(n1).dateAheadMs = startMs + 45;
  cluster.advance(10);
  cluster.leader.send(connection(), 'xadd other * a b');
  transfer(cluster, n2);
  assertDatesAreRight(cluster, cluster.leader);
});

test('a follower adds 70 ms of clock skew to its PEXPIRETIME reply, but ignores a skew as small as 30 ms', () => {
  const cluster = withDates();
  const dueMs = startMs + 1_000_000;
  cluster.leader.send(connection(), `set a 1 pxat ${dueMs}`);
  cluster.advance(100);
  const follower = cluster.member(n2);
  const shownAt = (aheadMs: number) => {
    follower.dateAheadMs = startMs + aheadMs;
    cluster.advance(10);
    const request = follower.send(connection('local'), 'pexpiretime a');
    follower.run();
    return follower.outcome(request);
  };
  assert.deepEqual(shownAt(70), { type: 'integer', value: dueMs + 70 });
  assert.deepEqual(shownAt(30), { type: 'integer', value: dueMs });
});

function timeEntry(index: number, logTimeMs: number): Entry {
  return {
    index: index as LogIndex,
    term: 1 as Term,
    kind: 'command',
    data: encodeTime(logTimeMs),
  };
}

/** Returns an AppendEntries from n1 to n2 that begins at the start of the log. */
function appendEntries(term: number, logTimeMs: number, entries: Entry[] = []): Message {
  const none = 0 as LogIndex;
  return {
    type: 'AppendEntries',
    from: n1,
    to: n2,
    term: term as Term,
    prevLogIndex: none,
    prevLogTerm: 0 as Term,
    entries,
    leaderCommit: none,
    matchIndexMin: none,
    logTimeMs,
    round: 1,
  };
}
