/**
 * Tests the window of snapshot chunks that a leader has in flight, and how long it keeps an old
 * snapshot for a peer that is still receiving it.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appendEntriesReply, installSnapshotReply, ofType } from './messages.ts';
import { n1, n2, n3 } from './node.ts';
import { answerHeartbeats, leader, many, numbersOf, progressOf } from './snapshot-leader.ts';

test('the send window of a snapshot transfer starts at one chunk, and grows by one per acknowledged chunk (chapter 5)', () => {
  const node = leader({ chunks: many });
  assert.deepEqual(numbersOf(node.run()), [0]);
  assert.deepEqual(numbersOf(node.run()), []);
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  assert.deepEqual(numbersOf(node.run()), [1, 2]);
  node.step(installSnapshotReply(n2, n1, 2, 9, 2));
  assert.deepEqual(numbersOf(node.run()), [3, 4]);
  node.step(installSnapshotReply(n2, n1, 2, 9, 5));
  assert.deepEqual(numbersOf(node.run()), [5, 6, 7, 8, 9, 10]);
});

test('the number of snapshot chunks in flight to one peer is bounded (chapter 5)', () => {
  const node = leader({ chunks: many, options: { snapshotChunksInflightMax: 4 } });
  node.run();
  for (const next of [1, 3]) {
    node.step(installSnapshotReply(n2, n1, 2, 9, next));
    node.run();
  }
  assert.deepEqual(progressOf(node).sending?.nextChunk, 7);
  node.step(installSnapshotReply(n2, n1, 2, 9, 7));
  assert.deepEqual(numbersOf(node.run()), [7, 8, 9, 10]);
  node.step(installSnapshotReply(n2, n1, 2, 9, 11));
  assert.deepEqual(numbersOf(node.run()), [11]);
  node.step(installSnapshotReply(n2, n1, 2, 9, 12));
  assert.deepEqual(numbersOf(node.run()), []);
});

test('a leader reads one snapshot chunk at a time from its disk for each peer', () => {
  const node = leader({ chunks: many });
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.take();
  assert.deepEqual(
    node.chunkRequests.map(({ number }) => number),
    [1],
  );
  node.readChunks();
  node.take();
  assert.deepEqual(
    node.chunkRequests.map(({ number }) => number),
    [2],
  );
});

test('when a snapshot transfer times out, the leader resends only the first unacknowledged chunk (chapter 5)', () => {
  const node = leader({ chunks: many });
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 3));
  assert.deepEqual(numbersOf(node.run()), [3, 4, 5, 6]);
  assert.deepEqual(numbersOf(answerHeartbeats(node, 350)), [3]);
  node.step(installSnapshotReply(n2, n1, 2, 9, 4));
  assert.deepEqual(numbersOf(node.run()), [4, 5]);
});

test('a leader ignores late InstallSnapshotReply messages for chunks that are already acknowledged (chapter 5)', () => {
  const node = leader({ chunks: many });
  node.run();
  for (const next of [1, 2, 5]) {
    node.step(installSnapshotReply(n2, n1, 2, 9, next));
    node.run();
  }
  const before = progressOf(node).sending?.nextChunk;
  node.step(installSnapshotReply(n2, n1, 2, 9, 1), installSnapshotReply(n2, n1, 2, 9, 2));
  assert.deepEqual(numbersOf(node.run()), []);
  assert.equal(progressOf(node).sending?.nextChunk, before);
});

test('several duplicate acknowledgements of a snapshot chunk trigger only one retransmission (chapter 5)', () => {
  const node = leader({ chunks: many });
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 3));
  assert.deepEqual(numbersOf(node.run()), [3, 4, 5, 6]);
  const repeated = installSnapshotReply(n2, n1, 2, 9, 3);
  node.step(repeated);
  assert.deepEqual(numbersOf(node.run()), [3, 4]);
  node.step(repeated, repeated);
  assert.deepEqual(numbersOf(node.run()), []);
});

test('a leader passes CheckQuorum even if the only replies it gets are acknowledgements of snapshot chunks (6.2)', () => {
  const node = leader({ chunks: many });
  node.run();
  for (let next = 1; next <= many.length; next += 1) {
    node.wait(200);
    node.step(installSnapshotReply(n2, n1, 2, 9, next));
    node.run();
  }
  assert.equal(node.state.role, 'leader');
});

test('a leader postpones replacing its snapshot while a peer is still downloading it (chapter 5)', () => {
  const node = leader({ chunks: many, options: { trailingBytesMax: 0 } });
  node.run();
  for (let next = 1; next < many.length; next += 1) {
    node.step(installSnapshotReply(n2, n1, 2, 9, next));
    node.run();
    if (next === 1) node.snapshot('newer');
    node.wait(250);
    assert.equal(node.state.snapshot.index, 9);
  }
  node.step(appendEntriesReply(n2, n1, 2, { match: 9 }));
  const [message] = ofType(node.run(), 'AppendEntries').filter(({ to }) => to === n2);
  assert.deepEqual(
    message?.entries.map(({ index }) => index),
    [10, 11],
    'the log behind the snapshot was kept',
  );
  assert.equal(node.state.snapshot.index, 11);
});

test("a stalled snapshot download delays the leader's next snapshot only until a timeout (chapter 5)", () => {
  const node = leader({ chunks: many, options: { trailingBytesMax: 0, checkQuorum: false } });
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.run();
  node.snapshot('newer');
  node.wait(1190);
  node.run();
  assert.equal(node.state.snapshot.index, 9);
  node.wait(10);
  node.run();
  assert.equal(node.state.snapshot.index, 11);
});

test('a leader whose log grows too large switches to its new snapshot, although a peer is still downloading the old one (chapter 5)', () => {
  const options = { trailingBytesMax: 0, logBytesMax: 10_000 };
  const node = leader({ chunks: many, options });
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.run();
  node.snapshot('newer');
  assert.equal(node.state.snapshot.index, 9);
  node.raft.propose('x'.repeat(5000));
  node.run();
  assert.equal(node.state.snapshot.index, 11);
  assert.equal(node.raft.isOverloaded, false);
});

test('a deposed leader switches to its new snapshot without waiting for a peer to finish downloading the old one (chapter 5)', () => {
  const node = leader({ chunks: many, options: { trailingBytesMax: 0 } });
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.run();
  node.snapshot('newer');
  assert.equal(node.state.snapshot.index, 9);
  node.step(appendEntriesReply(n3, n1, 3, { round: 0 }));
  node.run();
  assert.equal(node.state.snapshot.index, 11);
});
