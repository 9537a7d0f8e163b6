/**
 * Tests the snapshots that a node takes itself: when they take effect, which entries stay in the
 * log, and what a crash leaves behind (5.1).
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type Entry,
  entryBytes,
  type LogIndex,
  type Persist,
} from '../../../src/core/raft/index.ts';
import { appendEntries, appendEntriesReply, ofType } from './messages.ts';
import { entriesOf, makeLeader, Node, type NodeSetup, n1, n2, n3, n4 } from './node.ts';

/**
 * Returns n1 as a follower of n2 that has applied five entries. By default its log keeps none of
 * the entries that a snapshot covers.
 */
function follower(options: NodeSetup['options'] = {}): Node {
  const node = new Node({ options: { trailingBytesMax: 0, ...options } });
  node.step(appendEntries(n2, n1, 1, { entries: entriesOf([1, 1, 1, 1, 1]), commit: 5 }));
  node.run();
  return node;
}

/**
 * Writes the node's next pending write to its disk and returns it, without telling the node that the write has
 * completed.
 */
function nextWrite(node: Node): Persist | null {
  const { persist } = node.raft.drainReady();
  if (persist) node.store.write(persist);
  return persist;
}

function indexesOf(entries: readonly Entry[]): number[] {
  return entries.map(({ index }) => index);
}

test('beginSnapshot starts a snapshot at the last applied entry (5.1)', () => {
  const node = follower();
  const { configuration } = node.state;
  assert.deepEqual(node.raft.beginSnapshot(), { index: 5, term: 1, configuration });
});

test('a snapshot takes effect and compacts the log only when its last chunk is written (5.1)', () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('first', false);
  node.run();
  assert.equal(node.state.snapshot.index, 0, 'half of a snapshot stands for nothing');
  node.raft.stageChunk('second', true);
  node.run();
  assert.equal(node.state.snapshot.index, 5);
  assert.deepEqual(node.state.log.base, node.state.snapshot);
  assert.deepEqual(node.log, []);
  assert.equal(node.store.state.snapshot.index, 5);
  assert.deepEqual(
    node.store.chunks.map(({ data }) => data),
    ['first', 'second'],
  );
  assert.deepEqual(node.events.at(-1), { type: 'snapshotTaken', index: 5 });
});

test("a snapshot's index stays fixed even if the node applies more entries while the snapshot is being written (5.1)", () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('all up to', false);
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1, 1], 6), commit: 7 }));
  node.run();
  node.raft.stageChunk(' index 5', true);
  node.run();
  assert.equal(node.state.snapshot.index, 5);
  assert.equal(node.state.lastApplied, 7);
  assert.deepEqual(indexesOf(node.store.state.entries), [6, 7]);
});

test('a node throttles the writing of its snapshot while new log entries are arriving (chapter 5)', () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('first', false);
  assert.equal(node.raft.wantsChunk, true, 'nobody writes');
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1], 6) }));
  assert.equal(node.raft.wantsChunk, false);
  node.raft.setClock(node.state.nowMs + node.state.options.heartbeatIntervalMs);
  assert.equal(node.raft.wantsChunk, true, 'the writes have ended');
});

test('one disk write batches the queued snapshot chunks together with the queued entries (10.2.2)', () => {
  const node = follower({ snapshotChunkBytesMax: 8 });
  node.raft.beginSnapshot();
  node.raft.stageChunk('first', false);
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1, 1], 6) }));
  const persist = nextWrite(node);
  assert.deepEqual(indexesOf(persist?.entries ?? []), [6, 7]);
  assert.equal(persist?.snapshot?.chunks[0]?.data, 'first');
  assert.equal(persist?.snapshot?.install, null);
  for (const data of ['second', 'third']) node.raft.stageChunk(data, false);
  assert.equal(node.take().length, 0, 'the first write is under way');
  node.raft.persisted();
  assert.deepEqual(
    nextWrite(node)?.snapshot?.chunks.map(({ number, data }) => [number, data]),
    [
      [1, 'second'],
      [2, 'third'],
    ],
  );
});

test('snapshot chunks are numbered, and each carries a running checksum (chapter 5)', () => {
  const node = follower();
  node.snapshot('1', '23', '456789');
  assert.deepEqual(
    node.store.chunks.map(({ number, isLast }) => [number, isLast]),
    [
      [0, false],
      [1, false],
      [2, true],
    ],
  );
  assert.equal(node.store.chunks.at(-1)?.checksum, 0xe3069283, 'that of 123456789');
});

test('a node writes the last chunk of its snapshot and new log entries in separate disk writes (chapter 5)', () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('all', true);
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1], 6) }));
  const persist = nextWrite(node);
  assert.equal(persist?.snapshot?.install?.snapshot.index, 5);
  assert.deepEqual(persist?.entries, []);
  node.raft.persisted();
  assert.deepEqual(indexesOf(nextWrite(node)?.entries ?? []), [6]);
});

test('after a snapshot, the log keeps up to trailingBytesMax bytes of the entries that the snapshot covers', () => {
  const bytes = entryBytes(entriesOf([1])[0] as Entry);
  for (const [trailingBytesMax, baseIndex] of [
    [0, 5],
    [bytes - 1, 5],
    [bytes, 4],
    [2 * bytes + 1, 3],
    [5 * bytes, 0],
    [99 * bytes, 0],
  ] as const) {
    const node = follower({ trailingBytesMax });
    node.snapshot('all');
    assert.equal(node.state.snapshot.index, 5);
    assert.equal(node.state.log.base.index, baseIndex, `${trailingBytesMax} bytes`);
    assert.equal(node.store.state.base.index, baseIndex);
    assert.equal(node.log.length, 5 - baseIndex);
  }
});

test('compacted entries stay compacted when a node restarts with a larger log retention limit (5.1)', () => {
  const before = follower();
  before.snapshot('all');
  const node = new Node({ base: before.state.snapshot, options: { trailingBytesMax: 1_000_000 } });
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1, 1], 6), commit: 7 }));
  node.run();
  node.snapshot('all again');
  assert.equal(node.state.snapshot.index, 7);
  assert.equal(node.state.log.base.index, 5);
});

test('a leader completes its snapshot only after its own disk has all entries that the snapshot covers (10.2.1)', () => {
  const node = new Node({ options: { trailingBytesMax: 0, persistBytesMax: 1 } });
  makeLeader(node);
  node.raft.propose('x');
  node.raft.propose('y');
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 3 }));
  node.take();
  assert.equal(node.state.lastApplied, 3);
  assert.equal(node.state.durable.lastIndex, 1, 'the disk is at work on the second');
  node.raft.beginSnapshot();
  node.raft.stageChunk('all', true);
  node.sync();
  assert.equal(nextWrite(node)?.snapshot, null, 'the third entry comes first');
  node.raft.persisted();
  assert.equal(nextWrite(node)?.snapshot?.install?.snapshot.index, 3);
});

test('a snapshot stores the configuration as of its index, not a later one (5.1)', () => {
  const node = new Node({ options: { trailingBytesMax: 0 } });
  makeLeader(node);
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
  node.run();
  node.raft.proposeChange({ type: 'addLearner', id: n4 });
  node.run();
  assert.deepEqual(node.state.configuration.learners, [n4]);
  node.snapshot('all');
  assert.deepEqual(node.store.state.snapshot.configuration, {
    voters: [n1, n2, n3],
    learners: [],
  });
  node.step(appendEntriesReply(n2, n1, 1, { match: 2 }));
  node.run();
  node.snapshot('all again');
  assert.deepEqual(node.store.state.snapshot.configuration.learners, [n4]);
  node.restart();
  assert.deepEqual(node.state.configuration.learners, [n4], 'from the snapshot alone');
});

test('a node restarts with commitIndex and lastApplied set to the index of its snapshot (5.1)', () => {
  const node = follower();
  node.snapshot('all');
  node.restart();
  const { commitIndex, lastApplied, snapshot, currentTerm } = node.state;
  assert.deepEqual([commitIndex, lastApplied, snapshot.index, currentTerm], [5, 5, 5, 1]);
});

for (const [what, steps] of [
  ['before the first snapshot chunk is written', 1],
  ['between two snapshot chunks', 2],
  ['while the last snapshot chunk is being written', 3],
] as const) {
  test(`after a crash ${what}, a node restarts with its log and its previous snapshot`, () => {
    const node = follower();
    node.snapshot('old');
    node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1, 1], 6), commit: 7 }));
    node.run();
    node.raft.beginSnapshot();
    for (let step = 1; step < steps; step += 1) {
      node.raft.stageChunk(`chunk ${step}`, false);
      node.run();
    }
    node.raft.stageChunk('the next', steps === 3);
    node.take();
    assert.ok(node.isWriting);
    node.restart();
    assert.equal(node.state.snapshot.index, 5);
    assert.deepEqual(node.store.chunks[0]?.data, 'old');
    assert.deepEqual(indexesOf(node.store.state.entries), [6, 7]);
    node.step(appendEntries(n2, n1, 1, { prev: [7, 1], commit: 7 }));
    node.run();
    node.snapshot('new');
    assert.equal(node.state.snapshot.index, 7);
    assert.deepEqual(node.store.chunks[0]?.data, 'new', 'nothing of the first attempt is left');
  });
}

test("a node that crashes right after writing its snapshot's last chunk restarts with that snapshot and a compacted log", () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('all', true);
  assert.ok(nextWrite(node));
  node.restart();
  assert.equal(node.state.snapshot.index, 5);
  assert.deepEqual(node.log, []);
});

test('a node cannot start a snapshot while it is writing one, or if it has applied nothing new', () => {
  const node = follower();
  assert.ok(node.raft.maySnapshot);
  node.raft.beginSnapshot();
  assert.ok(!node.raft.maySnapshot, 'one is under way');
  assert.throws(() => node.raft.beginSnapshot(), { code: 'LETO_ASSERTION' });
  node.raft.stageChunk('all', true);
  node.run();
  assert.ok(!node.raft.maySnapshot, 'nothing is new');
});

test('a second snapshot replaces the first on disk (5.1)', () => {
  const node = follower();
  node.snapshot('old');
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1], 6), commit: 6 }));
  node.run();
  node.snapshot('new');
  assert.equal(node.state.snapshot.index, 6);
  assert.deepEqual(
    node.store.chunks.map(({ data }) => data),
    ['new'],
  );
});

test('a term change does not abort the snapshot that a node is taking (5.1)', () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('first', false);
  node.run();
  node.step(appendEntries(n3, n1, 2, { prev: [5, 1] }));
  node.run();
  node.raft.stageChunk('second', true);
  node.run();
  assert.equal(node.state.snapshot.index, 5);
});

test('a follower can truncate conflicting uncommitted entries while it is writing a snapshot (3.5, 5.1)', () => {
  const node = follower();
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1, 1], 6), commit: 5 }));
  node.run();
  node.raft.beginSnapshot();
  node.raft.stageChunk('all', true);
  node.take();
  node.step(appendEntries(n3, n1, 2, { prev: [5, 1], entries: entriesOf([2], 6) }));
  node.sync();
  node.run();
  assert.deepEqual(node.log, [2]);
  assert.deepEqual(indexesOf(node.store.state.entries), [6]);
  assert.equal(node.state.durable.lastIndex, 6);
});

test("after compacting its whole log, a node compares candidates' logs with its snapshot's last index and term (3.6.1)", () => {
  const node = follower();
  node.snapshot('all');
  const { log } = node.state;
  assert.equal(log.lastTerm, 1);
  assert.equal(log.termAt(5 as LogIndex), 1, 'the base answers for the entry that is gone');
  assert.ok(!log.isCandidateUpToDate(4 as LogIndex, log.lastTerm));
  assert.ok(log.isCandidateUpToDate(5 as LogIndex, log.lastTerm));
});

test('a leader keeps replicating and committing entries while it writes a snapshot (5.1)', () => {
  const node = new Node({ options: { trailingBytesMax: 0 } });
  makeLeader(node);
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
  node.run();
  node.raft.beginSnapshot();
  for (let chunk = 1; chunk <= 20; chunk += 1) {
    node.raft.stageChunk(`chunk ${chunk}`, chunk === 20);
    const index = node.raft.propose('x');
    const sent = node.run();
    assert.equal(ofType(sent, 'AppendEntries').filter(({ to }) => to === n2).length, 1);
    node.step(appendEntriesReply(n2, n1, 1, { match: index }));
    assert.equal(node.state.commitIndex, index);
  }
  node.run();
  assert.equal(node.state.snapshot.index, 1);
});

test('a node postpones switching to a new snapshot while a backup is reading the old one (chapter 5)', () => {
  const node = follower();
  node.raft.beginSnapshot();
  node.raft.stageChunk('before', true);
  node.run();
  node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1], 6), commit: 6 }));
  node.run();
  node.raft.snapshotRead();
  node.raft.beginSnapshot();
  node.raft.stageChunk('after', true);
  node.run();
  assert.equal(node.state.snapshot.index, 5);
  node.setClock(node.state.nowMs + 4 * node.options.electionTimeoutMsMin);
  node.run();
  assert.equal(node.state.snapshot.index, 6);
});

for (const isLast of [false, true]) {
  test(`a node keeps its whole log if the ${isLast ? 'last' : 'first'} chunk of its snapshot cannot be written (5.1)`, () => {
    const node = follower();
    node.raft.beginSnapshot();
    node.raft.stageChunk('dropped', isLast);
    node.step(appendEntries(n2, n1, 1, { prev: [5, 1], entries: entriesOf([1], 6) }));
    const { persist } = node.raft.drainReady();
    assert.ok(persist?.snapshot?.isOptional);
    node.store.write({ ...persist, snapshot: null });
    node.raft.snapshotDropped();
    node.raft.persisted();
    assert.equal(ofType(node.run(), 'AppendEntriesReply').at(-1)?.matchIndex, 6);
    assert.deepEqual([node.state.snapshot.index, node.log.length], [0, 6]);
    node.snapshot('next');
    assert.equal(node.store.state.snapshot.index, 5);
  });
}
