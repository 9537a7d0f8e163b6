/**
 * Tests how a follower queues snapshot chunks that arrive while an earlier chunk is being written.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { InstallSnapshot, Message, RaftOptions } from '../../../src/core/raft/index.ts';
import { appendEntries, installSnapshot, ofType } from './messages.ts';
import { chunksOf, entriesOf, Node, n1, n2, n3 } from './node.ts';

/** Returns the messages in which n2 sends n1 a snapshot at index 9. */
function snapshotOf(...data: string[]): InstallSnapshot[] {
  const fields = { last: [9, 2] as const, voters: [n1, n2, n3] };
  return chunksOf(data).map((chunk) => installSnapshot(n2, n1, 2, { ...fields, chunk }));
}

/** Returns n1 in term 2, with a log that ends below index 9. */
function behind(options: Partial<RaftOptions> = {}): Node {
  return new Node({ log: [1, 1], currentTerm: 2, options });
}

test('snapshot chunks that arrive during a disk write are queued, and then written in order (chapter 5)', () => {
  const node = behind({ snapshotChunksPerWriteMax: 1 });
  node.step(...snapshotOf('one,', 'two,', 'three'));
  const answers: Message[] = [];
  for (let write = 0; write < 3; write += 1) {
    answers.push(...node.take());
    assert.equal(node.isWriting, true);
    assert.deepEqual(node.restored, []);
    node.sync();
  }
  answers.push(...node.run());
  assert.deepEqual(
    ofType(answers, 'InstallSnapshotReply').map(({ nextChunk }) => nextChunk),
    [1, 2],
  );
  assert.deepEqual(node.restored, ['one,two,three']);
});

test('a snapshot chunk that arrives while log entries are being written is not lost, and the snapshot installs intact (chapter 5)', () => {
  const node = behind();
  const [first, second] = snapshotOf('one,', 'two,', 'three') as [InstallSnapshot, InstallSnapshot];
  node.step(first);
  node.run();
  node.step(appendEntries(n2, n1, 2, { prev: [2, 1], entries: entriesOf([2], 3) }));
  node.take();
  assert.equal(node.isWriting, true);
  node.step(second);
  assert.equal(node.state.staging?.waiting.length, 1);
  node.sync();
  node.step(...snapshotOf('one,', 'two,', 'three').slice(2));
  node.run();
  assert.deepEqual(node.restored, ['one,two,three']);
});

test('a follower queues at most snapshotChunksInflightMax chunks, and accepts the rest when they are resent (chapter 5)', () => {
  const data = ['a', 'b', 'c', 'd', 'e'];
  const node = behind({ snapshotChunksInflightMax: 2 });
  node.step(...snapshotOf(...data));
  assert.equal(node.state.staging?.waiting.length, 2);
  node.run();
  assert.equal(node.state.staging?.writtenChunks, 2);
  for (const message of snapshotOf(...data).slice(2)) {
    node.step(message);
    node.run();
  }
  assert.deepEqual(node.restored, ['abcde']);
});
