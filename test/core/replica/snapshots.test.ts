/** Tests when snapshots are taken, sent and installed (5), with the real state machine. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appendEntries, installSnapshot, readIndexReply, theOnly } from '../raft/messages.ts';
import { chunksOf, n1, n2, n3 } from '../raft/node.ts';
import {
  bulk,
  connection,
  notLeader,
  ok,
  oneReplica,
  ReplicaNode,
  threeReplicas,
} from './replica-node.ts';

/** Returns the chunks of a snapshot of a machine on which these commands have run. */
function snapshotOf(...lines: readonly string[]): readonly string[] {
  const node = oneReplica({ snapshotChunkBytesMax: 12 });
  for (const line of lines) node.send(connection(), line);
  node.run();
  node.sendAdmin({ type: 'snapshot' });
  node.run();
  return node.store.chunks.map(({ data }) => data);
}

/**
 * Sends n1, a follower of n2 in term 1, all but the last chunk of a snapshot at index 9. Returns
 * the message with the last chunk.
 */
function receiving(node: ReplicaNode, data: readonly string[]) {
  const messages = chunksOf(data).map((chunk) =>
    installSnapshot(n2, n1, 1, { last: [9, 1], chunk, voters: [n1, n2, n3] }),
  );
  const last = messages.pop();
  assert.ok(last);
  for (const message of messages) {
    node.step(message);
    node.run();
  }
  return last;
}

test('a node takes a snapshot each time it has applied the configured number of entries (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotLogEntriesMin: 10 });
  const client = connection();
  const indexes = new Set<number>();
  for (let write = 0; write < 50; write += 1) {
    node.send(client, 'incr n');
    node.run();
    indexes.add(node.store.state.snapshot.index);
  }
  assert.deepEqual([...indexes], [0, 10, 20, 30, 40, 50]);
});

for (const [snapshotLogEntriesPerKey, writes] of [
  [undefined, 100],
  [5, 500],
] as const) {
  test(`a node takes its first snapshot after ${writes} log entries when snapshotLogEntriesMin is 100 and snapshotLogEntriesPerKey is ${snapshotLogEntriesPerKey ?? 'unset'}`, () => {
    const node = oneReplica({
      snapshotLogEntriesMin: 100,
      ...(snapshotLogEntriesPerKey && { snapshotLogEntriesPerKey }),
    });
    const client = connection();
    for (let write = 0; write < writes + 10; write += 1) {
      node.send(client, `set key${write} x`);
      node.run();
    }
    assert.equal(node.store.state.snapshot.index, writes);
  });
}

test('the number of log entries between snapshots grows with the number of keys (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotLogEntriesMin: 10 });
  const client = connection();
  node.send(client, `mset${Array.from({ length: 100 }, (_, at) => ` key${at} x`).join('')}`);
  const indexes = new Set<number>();
  for (let write = 0; write < 120; write += 1) {
    node.send(client, 'set key1 y');
    node.run();
    indexes.add(node.store.state.snapshot.index);
  }
  assert.deepEqual([...indexes], [0, 50, 100]);
});

test('the number of log entries between snapshots grows with the size of the stored values (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotLogEntriesMin: 10, maxMemoryBytes: 2 ** 24 });
  const client = connection();
  node.send(client, `set large ${'x'.repeat(2 ** 20 + 25_000)}`);
  const indexes = new Set<number>();
  for (let write = 0; write < 120; write += 1) {
    node.send(client, 'set key y');
    node.run();
    indexes.add(node.store.state.snapshot.index);
  }
  assert.deepEqual([...indexes], [0, 50, 100]);
});

test('a node requests a snapshot at shutdown only if the log written since its last snapshot has reached a size threshold', () => {
  const node = oneReplica({ snapshotLogBytesMin: 64 * 2000 });
  writeValues(node, 3);
  assert.equal(node.replica.wantsSnapshotAtStop, false);
  writeValues(node, 1);
  assert.equal(node.replica.wantsSnapshotAtStop, true);
  node.sendAdmin({ type: 'snapshot' });
  node.run();
  assert.equal(node.replica.wantsSnapshotAtStop, false);
});

test('a node takes a snapshot once it has applied the configured number of log bytes (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotLogBytesMin: 2000 });
  writeValues(node, 3);
  assert.equal(node.store.state.snapshot.index, 0);
  writeValues(node, 1);
  assert.equal(node.store.state.snapshot.index, 5);
});

test('a node postpones its next snapshot until the new log entries are as large as the stored data (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotLogBytesMin: 2000 });
  for (let key = 0; key < 8; key += 1) node.send(connection(), `set key${key} ${'x'.repeat(500)}`);
  node.run();
  node.sendAdmin({ type: 'snapshot' });
  node.run();
  const { index } = node.store.state.snapshot;
  assert.ok(node.replica.machine.store.usedBytes > 4500);
  writeValues(node, 8);
  assert.equal(node.store.state.snapshot.index, index, 'the log is still the shorter one');
  writeValues(node, 4);
  assert.ok(node.store.state.snapshot.index > index);
});

test('nodes take a snapshot below the usual log size threshold once writes stop, to speed up the next start (dissertation 5.1)', () => {
  const cluster = threeReplicas({ snapshotLogBytesMin: 16_000 });
  const leader = cluster.member(n1);
  const hasSnapshot = () => cluster.members.map(({ store }) => store.state.snapshot.index > 0);
  for (let write = 0; write < 8; write += 1) {
    writeValues(leader, 1);
    cluster.advance(1000);
  }
  assert.deepEqual(hasSnapshot(), [false, false, false], 'the log still grows');
  cluster.advance(5000);
  assert.deepEqual(hasSnapshot(), [true, true, true]);
});

test('an idle cluster takes no snapshot after only one small write', () => {
  const cluster = threeReplicas({ snapshotLogBytesMin: 16_000 });
  writeValues(cluster.member(n1), 1);
  cluster.advance(60_000);
  assert.equal(cluster.member(n1).store.state.snapshot.index, 0);
});

/** Sends `count` writes of half a kilobyte each, all to one key. */
function writeValues(node: ReplicaNode, count: number): void {
  for (let write = 0; write < count; write += 1) {
    node.send(connection(), `set k ${'x'.repeat(500)}`);
    node.run();
  }
}

test('with the default thresholds, 500 small writes do not trigger a snapshot', () => {
  const node = oneReplica();
  for (let write = 0; write < 500; write += 1) node.send(connection(), 'incr n');
  node.run();
  assert.equal(node.store.state.snapshot.index, 0);
  assert.equal(node.store.state.entries.length, 501);
});

test('a node writes a large snapshot in consecutively numbered chunks, and does not go idle before the last one', () => {
  const node = oneReplica({ snapshotChunkBytesMax: 16 });
  node.send(connection(), `set k ${'x'.repeat(100)}`);
  node.run();
  node.sendAdmin({ type: 'snapshot' });
  const chunks: number[] = [];
  for (let turn = 0; turn < 100 && node.state.snapshot.index === 0; turn += 1) {
    const { persist, hasMore } = node.turn();
    chunks.push(...(persist?.snapshot?.chunks ?? []).map(({ number }) => number));
    assert.ok(hasMore || persist || node.state.snapshot.index > 0, 'it would rest in the middle');
  }
  assert.ok(chunks.length > 5);
  assert.deepEqual(
    chunks,
    Array.from(chunks, (_, at) => at),
  );
  assert.ok(node.store.chunks.every(({ data }) => data.length <= 16));
});

test('a node queues at most snapshotChunksPerWriteMax snapshot chunks while its disk is busy', () => {
  const node = oneReplica({ snapshotChunkBytesMax: 8, snapshotChunksPerWriteMax: 3 });
  node.send(connection(), `set k ${'x'.repeat(100)}`);
  node.run();
  node.sendAdmin({ type: 'snapshot' });
  node.replica.takeEffects();
  assert.equal(node.replica.takeEffects().persist?.snapshot?.chunks.length, 1);
  const turns = Array.from({ length: 5 }, () => {
    const { persist, hasMore } = node.replica.takeEffects();
    assert.equal(persist, null);
    return [node.state.staging?.waiting.length, hasMore];
  });
  assert.deepEqual(turns, [
    [1, true],
    [2, true],
    [3, false],
    [3, false],
    [3, false],
  ]);
  node.replica.handle({ type: 'persisted' });
  assert.equal(node.replica.takeEffects().persist?.snapshot?.chunks.length, 3);
});

test('a snapshot excludes writes that are applied after the snapshot has started (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotChunkBytesMax: 8, trailingBytesMax: 0 });
  const client = connection();
  for (let key = 0; key < 20; key += 1) node.send(client, `set key${key} old`);
  node.run();
  node.sendAdmin({ type: 'snapshot' });
  node.turn();
  for (let key = 0; key < 20; key += 1) {
    node.send(client, `set key${key} new`);
    node.send(client, `set other${key} new`);
    node.turn();
  }
  node.run();
  assert.equal(node.store.state.snapshot.index, 21);
  node.restart();
  assert.equal(node.value('key0'), 'old', 'before the log is replayed');
  assert.equal(node.value('other0'), undefined);
  node.setClock(node.state.nowMs + 600);
  node.tick();
  node.run();
  assert.equal(node.value('key0'), 'new');
  assert.equal(node.value('other19'), 'new');
});

test('a restarted node loads its snapshot and applies each later entry exactly once (dissertation 5.1)', () => {
  const node = oneReplica({ snapshotLogEntriesMin: 10 });
  for (let write = 0; write < 25; write += 1) node.send(connection(), 'incr n');
  node.run();
  assert.ok(node.store.state.snapshot.index >= 10);
  node.restart();
  node.setClock(node.state.nowMs + 600);
  node.tick();
  node.run();
  assert.equal(node.value('n'), '25');
});

test("a follower that is too far behind catches up from the leader's snapshot (dissertation 5.1)", () => {
  const cluster = threeReplicas({ trailingBytesMax: 0, snapshotLogEntriesMin: 5 });
  const third = cluster.member(n3);
  cluster.leader.send(connection(), 'set gone 1');
  cluster.advance(100);
  assert.equal(third.value('gone'), '1');
  cluster.isolate(n3);
  cluster.leader.send(connection(), 'del gone');
  for (let write = 0; write < 20; write += 1) cluster.leader.send(connection(), 'incr n');
  cluster.advance(200);
  cluster.heal();
  cluster.advance(1500);
  assert.ok(third.events.some(({ type }) => type === 'snapshotInstalled'));
  assert.equal(third.value('n'), '20');
  assert.equal(third.value('gone'), undefined, 'no key of the old state survives');
  const write = cluster.leader.send(connection(), 'incr n');
  cluster.advance(100);
  assert.deepEqual(cluster.leader.outcome(write), { type: 'integer', value: 21n });
  assert.equal(third.value('n'), '21');
});

test('a follower loads the keys of a received snapshot only after the last chunk is on disk (dissertation 5)', () => {
  const node = new ReplicaNode();
  const last = receiving(node, snapshotOf('set a 1', 'set b 2'));
  assert.equal(node.value('a'), undefined);
  node.step(last);
  const { persist } = node.replica.takeEffects();
  assert.ok(persist?.snapshot?.install);
  assert.equal(node.value('a'), undefined, 'it is not on the disk yet');
  node.store.write(persist);
  node.replica.handle({ type: 'persisted' });
  assert.equal(node.value('a'), '1');
  assert.equal(node.value('b'), '2');
});

test("a follower answers a waiting read once it installs a snapshot that reaches the read's ReadIndex (dissertation 6.4)", () => {
  const node = new ReplicaNode();
  node.step(appendEntries(n2, n1, 1));
  node.run();
  const reads = [5, 9, 12].map((index) => {
    const read = node.send(connection(), 'get a');
    const { readId } = theOnly(node.run(), 'ReadIndex');
    node.step(readIndexReply(n2, n1, 1, readId, index));
    node.run();
    return read;
  });
  const last = receiving(node, snapshotOf('set a 1'));
  assert.deepEqual(
    reads.map((read) => node.outcome(read)),
    [undefined, undefined, undefined],
  );
  node.step(last);
  node.run();
  assert.deepEqual(
    reads.map((read) => node.outcome(read)),
    [bulk('1'), bulk('1'), undefined],
  );
});

test('a follower stops writing its own snapshot when it receives one from the leader (dissertation 5)', () => {
  const node = new ReplicaNode({ options: { snapshotChunkBytesMax: 2 } });
  const first = appendEntries(n2, n1, 1, { entries: oneEntry(), commit: 1 });
  node.step(first);
  node.run();
  node.sendAdmin({ type: 'snapshot' });
  node.turn();
  node.turn();
  assert.equal(node.state.staging?.leaderId, null, 'it is in the middle');
  node.step(receiving(node, snapshotOf('set a 1')));
  node.run();
  assert.equal(node.value('a'), '1');
  assert.equal(node.state.snapshot.index, 9);
  // A state machine allows only one snapshot at a time, so the snapshot requested below would fail if the node had not
  // closed the one that it abandoned.
  node.step(
    appendEntries(n2, n1, 1, { prev: [9, 1], entries: oneEntry(10), commit: 10, round: 2 }),
  );
  node.run();
  const next = node.sendAdmin({ type: 'snapshot' });
  node.run();
  assert.deepEqual(node.adminOutcome(next), { type: 'done' });
  assert.equal(node.store.state.snapshot.index, 10);
});

/** Returns the entry of a write. */
function oneEntry(index = 1) {
  const node = oneReplica();
  node.send(connection(), 'set own 1');
  const entry = node.state.log.entryAt(node.state.log.lastIndex);
  assert.ok(entry);
  return [{ ...entry, index: index as typeof entry.index }];
}

test('a node reports the same memory usage whether its keys came from a snapshot or from writes (dissertation 5.1)', () => {
  const node = new ReplicaNode();
  node.step(receiving(node, snapshotOf('set a 1', 'set b 2')));
  node.run();
  const twin = oneReplica();
  for (const line of ['set a 1', 'set b 2']) twin.send(connection(), line);
  twin.run();
  assert.equal(node.replica.machine.store.usedBytes, twin.replica.machine.store.usedBytes);
});

test('installing a corrupt snapshot throws LETO_DATA_DAMAGED, and leaves the keys in memory unchanged', () => {
  const node = new ReplicaNode();
  node.step(receiving(node, snapshotOf('set a old')));
  node.run();
  const [message] = chunksOf(['nonsense']).map((chunk) =>
    installSnapshot(n2, n1, 1, { last: [19, 1], chunk, voters: [n1, n2, n3] }),
  );
  assert.ok(message);
  assert.throws(
    () => {
      node.step(message);
      node.run();
    },
    { code: 'LETO_DATA_DAMAGED' },
  );
  assert.equal(node.value('a'), 'old');
});

test('a follower that has installed a snapshot still redirects writes to its leader', () => {
  const node = new ReplicaNode();
  node.step(receiving(node, snapshotOf('set a 1')));
  node.run();
  const write = node.send(connection(), 'set a 2');
  node.run();
  assert.deepEqual(node.outcome(write), notLeader(n2));
});

test('all nodes converge to the same state after a mix of snapshots, partitions and restarts', () => {
  const cluster = threeReplicas({
    trailingBytesMax: 200,
    snapshotLogEntriesMin: 7,
    snapshotChunkBytesMax: 32,
  });
  for (let step = 0; step < 200; step += 1) {
    const victim = [n1, n2, n3][step % 3] ?? n1;
    if (step % 17 === 0) cluster.isolate(victim);
    if (step % 17 === 9) cluster.heal();
    if (step % 23 === 5) cluster.member(victim).restart();
    for (const leader of cluster.inRole('leader')) {
      leader.send(connection(), `append k ${step}.`);
      leader.send(connection(), `set key${step % 11} ${step}`);
    }
    cluster.advance(50);
  }
  cluster.heal();
  cluster.advance(5000);
  const last = cluster.leader.send(connection(), 'set last 1');
  cluster.advance(200);
  assert.deepEqual(cluster.leader.outcome(last), ok);
  const [first, ...others] = cluster.members.map((node) => stateOf(node));
  assert.ok((first?.length ?? 0) > 5);
  for (const other of others) assert.deepEqual(other, first);
});

/** Returns the node's values for all keys that these tests write. */
function stateOf(node: ReplicaNode): (string | undefined)[] {
  const keys = ['k', 'last', ...Array.from({ length: 11 }, (_, at) => `key${at}`)];
  return keys.map((key) => node.value(key));
}

for (const [drop, outcome] of [
  ['failed', { type: 'refused', reason: 'diskFailed' }],
  ['busy', { type: 'done' }],
] as const) {
  test(`client writes continue after a snapshot could not be saved (disk ${drop})`, () => {
    const cluster = threeReplicas({ snapshotChunkBytesMax: 12, snapshotLogEntriesMin: 3 });
    const node = cluster.member(n1);
    node.snapshotDrop = drop;
    const request = node.sendAdmin({ type: 'snapshot' });
    cluster.advance(100);
    node.snapshotDrop = null;
    const writes = [...'ab'.repeat(5)].map((key) => node.send(connection(), `set ${key} 1`));
    cluster.advance(100);
    assert.deepEqual(
      writes.map((write) => node.outcome(write)),
      writes.map(() => ok),
    );
    assert.equal(node.store.state.snapshot.index, 0);
    cluster.advance(6 * node.options.electionTimeoutMsMax);
    assert.deepEqual(node.adminOutcome(request), outcome);
    node.restart();
    assert.deepEqual([node.value('a'), node.value('b')], ['1', '1']);
  });
}

test("a follower that fails to save its own snapshots still installs the leader's snapshot", () => {
  const node = new ReplicaNode();
  node.snapshotDrop = 'failed';
  node.step(receiving(node, snapshotOf('set a 1')));
  node.run();
  assert.equal(node.value('a'), '1');
});

test('a leader whose log is full accepts writes again once its disk can write a snapshot', () => {
  const cluster = threeReplicas({
    snapshotLogBytesMin: 2000,
    logBytesMax: 8000,
    trailingBytesMax: 0,
  });
  const node = cluster.member(n1);
  const set = () => {
    const request = node.send(connection(), `set k ${'x'.repeat(500)}`);
    cluster.advance(20);
    return node.outcome(request);
  };
  const accepted = set();
  node.snapshotDrop = 'busy';
  for (let count = 0; count < 30; count += 1) set();
  cluster.advance(5000);
  assert.notDeepEqual(set(), accepted);
  node.snapshotDrop = null;
  cluster.advance(5000);
  assert.deepEqual(set(), accepted);
});
