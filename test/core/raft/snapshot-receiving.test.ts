/**
 * Tests how a follower receives a leader's snapshot (Figure 5.3), including crashes and overlapping
 * snapshots.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { InstallSnapshot, Message } from '../../../src/core/raft/index.ts';
import {
  appendEntries,
  appendEntriesReply,
  installSnapshot,
  installSnapshotReply,
  ofType,
  type Position,
  requestVote,
  theOnly,
} from './messages.ts';
import { bare, chunksOf, entriesOf, Node, n1, n2, n3, n4 } from './node.ts';

interface Sent {
  readonly leader?: typeof n2;
  readonly term?: number;
  readonly last?: Position;
  readonly data?: readonly string[];
}

const three = ['one,', 'two,', 'three'];
const voters = [n1, n2, n3];

/** Returns the messages that send a whole snapshot to n1. */
function snapshotOf({ leader = n2, term = 2, last = [9, 2], data = three }: Sent = {}) {
  return chunksOf(data).map((chunk) => installSnapshot(leader, n1, term, { last, chunk, voters }));
}

/** Returns n1 in term 2, with a log that ends below the snapshot's index 9. */
function behind(log: readonly number[] = [1, 1]): Node {
  return new Node({ log, currentTerm: 2 });
}

/**
 * Delivers the messages one by one, runs the node after each, and returns the messages that it
 * sent.
 */
function receive(node: Node, messages: readonly Message[]): Message[] {
  return messages.flatMap((message) => {
    node.step(message);
    return node.run();
  });
}

test('a follower acknowledges each chunk of a snapshot, and then replaces its log and its data with the snapshot (Figure 5.3)', () => {
  const node = behind();
  const answers = receive(node, snapshotOf());
  assert.deepEqual(answers, [
    installSnapshotReply(n1, n2, 2, 9, 1),
    installSnapshotReply(n1, n2, 2, 9, 2),
    appendEntriesReply(n1, n2, 2, { match: 9, round: 0 }),
  ]);
  assert.deepEqual(node.restored, ['one,two,three']);
  const { commitIndex, lastApplied, snapshot, log } = node.state;
  assert.deepEqual([commitIndex, lastApplied, snapshot.index, log.base.index], [9, 9, 9, 9]);
  assert.deepEqual(node.log, []);
  assert.deepEqual(node.store.state.entries, []);
  assert.deepEqual(
    node.events.find(({ type }) => type === 'snapshotInstalled'),
    { type: 'snapshotInstalled', index: 9, leader: n2 },
  );
});

test('a follower installs a snapshot that consists of a single chunk (Figure 5.3)', () => {
  const node = behind();
  receive(node, snapshotOf({ data: ['all'] }));
  assert.deepEqual(node.restored, ['all']);
});

test('a follower appends and applies the entries that follow an installed snapshot (5.1)', () => {
  const node = behind();
  receive(node, snapshotOf());
  const entries = entriesOf([2, 2], 10);
  const sent = receive(node, [appendEntries(n2, n1, 2, { prev: [9, 2], entries, commit: 11 })]);
  assert.deepEqual(sent.at(-1), appendEntriesReply(n1, n2, 2, { match: 11 }));
  assert.deepEqual(node.committed, entries);
});

test('a follower does not acknowledge a snapshot chunk until it is persisted (Figure 3.1, chapter 5)', () => {
  const node = behind();
  const [first, second] = snapshotOf() as [InstallSnapshot, InstallSnapshot];
  node.step(first);
  assert.deepEqual(node.take(), []);
  node.step(second);
  assert.deepEqual(node.take(), [], 'the second waits until the first is written');
  node.sync();
  assert.deepEqual(node.take(), [installSnapshotReply(n1, n2, 2, 9, 1)]);
});

test('a follower replaces its state only after the whole snapshot is persisted (chapter 5)', () => {
  const node = behind();
  node.step(snapshotOf({ data: ['all'] })[0] as Message);
  assert.deepEqual(node.take(), []);
  assert.equal(node.state.lastApplied, 0);
  assert.deepEqual(node.restored, []);
  node.sync();
  assert.equal(node.state.lastApplied, 9);
  assert.deepEqual(node.restored, ['all']);
});

test('a duplicated snapshot chunk is written once, but acknowledged each time (chapter 5)', () => {
  const node = behind();
  const [first, second, third] = snapshotOf() as [Message, Message, Message];
  const answers = receive(node, [first, first, second, first, second, third]);
  assert.deepEqual(
    ofType(answers, 'InstallSnapshotReply').map(({ nextChunk }) => nextChunk),
    [1, 1, 2, 2, 2],
  );
  assert.deepEqual(node.restored, ['one,two,three']);
});

test('a follower rejects an out-of-order snapshot chunk, and requests the missing chunk (chapter 5)', () => {
  const node = behind();
  const [first, second, third] = snapshotOf() as [Message, Message, Message];
  const answers = receive(node, [first, third, second, third]);
  assert.deepEqual(
    ofType(answers, 'InstallSnapshotReply').map(({ nextChunk }) => nextChunk),
    [1, 1, 2],
  );
  assert.deepEqual(node.restored, ['one,two,three']);
});

test('a follower asks for the first chunk of a snapshot if a later chunk arrives first (chapter 5)', () => {
  const node = behind();
  assert.deepEqual(receive(node, snapshotOf().slice(1, 2)), [
    installSnapshotReply(n1, n2, 2, 9, 0),
  ]);
});

test('a follower rejects InstallSnapshot from an older term, and stores none of its chunks (Figure 5.3)', () => {
  const node = new Node({ log: [1, 1], currentTerm: 3 });
  const answers = receive(node, snapshotOf({ term: 2 }));
  for (const answer of answers) {
    assert.deepEqual(answer, appendEntriesReply(n1, n2, 3, { round: 0 }));
  }
  assert.equal(node.state.staging, null);
  assert.equal(node.state.leaderId, null);
});

test('a snapshot chunk resets the election timer, and turns a candidate into a follower (3.4)', () => {
  const node = new Node({ options: bare });
  node.wait(599);
  node.tick();
  receive(node, snapshotOf().slice(0, 1));
  assert.equal(node.state.role, 'follower');
  assert.equal(node.state.leaderId, n2);
  assert.ok(node.state.electionDeadlineMs >= node.state.nowMs + 300);
});

test('a newer snapshot from the same leader replaces a partly received one (chapter 5)', () => {
  const node = behind();
  receive(node, snapshotOf().slice(0, 2));
  const newer = snapshotOf({ last: [12, 2], data: ['new,', 'all of it'] });
  receive(node, newer);
  assert.deepEqual(node.restored, ['new,all of it']);
  assert.equal(node.store.state.snapshot.index, 12);
  assert.equal(node.store.chunks.length, 2);
});

test('a follower never mixes snapshot chunks from two leaders, even for the same snapshot index (chapter 5)', () => {
  const node = behind();
  receive(node, snapshotOf().slice(0, 2));
  const other = snapshotOf({ leader: n3, term: 3, data: ['other ', 'bytes ', 'same state'] });
  assert.deepEqual(receive(node, other.slice(2)), [installSnapshotReply(n1, n3, 3, 9, 0)]);
  receive(node, other);
  assert.deepEqual(node.restored, ['other bytes same state']);
});

test('a snapshot transfer restarts from the first chunk when the same leader is re-elected in a new term (chapter 5)', () => {
  const node = behind();
  receive(node, snapshotOf().slice(0, 2));
  const again = snapshotOf({ term: 4, data: ['second ', 'life'] });
  assert.deepEqual(receive(node, again.slice(1)), [installSnapshotReply(n1, n2, 4, 9, 0)]);
  receive(node, again);
  assert.deepEqual(node.restored, ['second life']);
});

test("a follower whose log contains the snapshot's last entry keeps its log, and does not write the snapshot (5.1)", () => {
  const node = new Node({ log: [1, 1, 2, 2], currentTerm: 2 });
  const answers = receive(node, snapshotOf({ last: [3, 2] }).slice(0, 1));
  assert.deepEqual(answers, [appendEntriesReply(n1, n2, 2, { match: 3, round: 0 })]);
  assert.deepEqual(node.log, [1, 1, 2, 2]);
  assert.equal(node.state.commitIndex, 3, 'what a snapshot holds is committed');
  assert.equal(node.committed.length, 3);
  assert.equal(node.store.state.snapshot.index, 0);
});

test('a follower discards its whole log if the log conflicts with the last entry of a received snapshot (5.1)', () => {
  const node = new Node({ log: [1, 1, 1, 1, 1, 1], currentTerm: 2 });
  receive(node, snapshotOf({ last: [4, 2] }));
  assert.deepEqual(node.log, []);
  assert.equal(node.state.log.lastIndex, 4);
  assert.deepEqual(node.store.state.entries, []);
  assert.deepEqual(node.dropped, entriesOf([1, 1, 1, 1, 1, 1]));
});

test('a follower ignores a snapshot that covers only entries it has already committed (5.1)', () => {
  const node = new Node({ base: { index: 9, term: 2 }, log: [2, 2], currentTerm: 2 });
  for (const last of [[9, 2] as const, [5, 1] as const]) {
    const answers = receive(node, snapshotOf({ last }).slice(0, 1));
    const { matchIndex } = theOnly(answers, 'AppendEntriesReply');
    assert.equal(matchIndex, 9, 'its matchIndex never falls');
    assert.equal(node.store.state.snapshot.index, 9);
    assert.deepEqual(node.log, [2, 2]);
  }
});

test('a follower abandons a partly received snapshot once AppendEntries has delivered all the entries that the snapshot covers (5.1)', () => {
  const node = behind([]);
  receive(node, snapshotOf().slice(0, 2));
  const entries = entriesOf(Array(10).fill(2));
  receive(node, [appendEntries(n2, n1, 2, { entries, commit: 10 })]);
  const answers = receive(node, snapshotOf().slice(2));
  assert.equal(theOnly(answers, 'AppendEntriesReply').matchIndex, 10);
  assert.equal(node.state.staging, null);
  assert.equal(node.store.state.snapshot.index, 0);
  assert.equal(node.committed.length, 10);
  assert.deepEqual(node.restored, []);
});

test('a follower does not install a fully received snapshot if AppendEntries has meanwhile delivered the same entries (5.1)', () => {
  const node = behind([]);
  receive(node, snapshotOf().slice(0, 2));
  const entries = entriesOf(Array(10).fill(2));
  node.step(...snapshotOf().slice(2), appendEntries(n2, n1, 2, { entries, commit: 10 }));
  node.run();
  assert.equal(node.store.state.snapshot.index, 0);
  assert.equal(node.committed.length, 10);
  assert.deepEqual(node.restored, []);
});

test('a follower keeps newer entries that arrive while it is installing a snapshot (5.1)', () => {
  const node = behind([]);
  receive(node, snapshotOf().slice(0, 2));
  node.step(...snapshotOf().slice(2));
  node.take();
  const entries = entriesOf(Array(11).fill(2));
  node.step(appendEntries(n2, n1, 2, { entries, commit: 9 }));
  node.sync();
  const sent = node.run();
  assert.equal(node.state.snapshot.index, 9);
  assert.deepEqual(node.log, [2, 2]);
  assert.equal(ofType(sent, 'AppendEntriesReply').at(-1)?.matchIndex, 11);
  assert.deepEqual(
    node.store.state.entries.map(({ index }) => index),
    [10, 11],
  );
});

test('entries that arrive during a snapshot install are not acknowledged before they are persisted (3.8)', () => {
  const node = behind([]);
  receive(node, snapshotOf().slice(0, 2));
  node.step(...snapshotOf().slice(2));
  node.take();
  const entries = entriesOf(Array(11).fill(2));
  node.step(appendEntries(n2, n1, 2, { entries, commit: 9 }));
  node.sync();
  for (const { matchIndex } of ofType(node.take(), 'AppendEntriesReply')) {
    assert.equal(matchIndex, 9);
  }
});

test('a follower adopts the configuration of an installed snapshot (5.1)', () => {
  const node = behind();
  const chunk = chunksOf(['all'])[0] as InstallSnapshot['chunk'];
  const fields = { last: [9, 2] as const, chunk, voters: [n1, n2], learners: [n4] };
  receive(node, [installSnapshot(n2, n1, 2, fields)]);
  const expected = { voters: [n1, n2], learners: [n4] };
  assert.deepEqual(node.state.configuration, expected);
  assert.deepEqual(
    node.events.find(({ type }) => type === 'configurationChanged'),
    { type: 'configurationChanged', index: 9, ...expected },
  );
  node.restart();
  assert.deepEqual(node.state.configuration, expected);
});

test('installing a snapshot with unchanged members emits no configurationChanged event (4.1)', () => {
  const node = behind();
  receive(node, snapshotOf());
  assert.ok(node.events.every(({ type }) => type !== 'configurationChanged'));
});

test('a follower throws on a snapshot chunk with a wrong checksum', () => {
  const node = behind();
  const [first] = snapshotOf() as [InstallSnapshot];
  const chunk = { ...first.chunk, data: 'ONE,' };
  assert.throws(() => node.step({ ...first, chunk }), {
    code: 'LETO_ASSERTION',
    message: /a snapshot chunk has a wrong checksum/,
  });
});

for (const written of [0, 1, 2]) {
  test(`a snapshot transfer starts over if the follower crashes after writing ${written} of the three chunks`, () => {
    const node = behind();
    receive(node, snapshotOf().slice(0, written));
    node.step(snapshotOf()[written] as Message);
    node.take();
    node.restart();
    assert.deepEqual(node.log, [1, 1]);
    assert.equal(node.state.lastApplied, 0);
    assert.equal(node.store.state.snapshot.index, 0);
    if (written > 0) {
      const answers = receive(node, snapshotOf().slice(written));
      assert.equal(ofType(answers, 'InstallSnapshotReply')[0]?.nextChunk, 0);
    }
    receive(node, snapshotOf());
    assert.deepEqual(node.restored, ['one,two,three']);
  });
}

test("a follower that crashes after writing the last chunk of the leader's snapshot restarts with that snapshot installed", () => {
  const node = behind();
  receive(node, snapshotOf().slice(0, 2));
  node.step(...snapshotOf().slice(2));
  const { persist } = node.raft.drainReady();
  assert.ok(persist);
  node.store.write(persist);
  node.restart();
  const { commitIndex, lastApplied, log } = node.state;
  assert.deepEqual([commitIndex, lastApplied, log.lastIndex], [9, 9, 9]);
  const answers = receive(node, snapshotOf().slice(2));
  assert.equal(theOnly(answers, 'AppendEntriesReply').matchIndex, 9);
});

/** Returns a follower of n2 that is taking its own snapshot at index 2, and has queued one chunk of it for writing. */
function takingOwnSnapshot(chunk: string, isLast: boolean): Node {
  const node = behind([]);
  receive(node, [appendEntries(n2, n1, 2, { entries: entriesOf([2, 2]), commit: 2 })]);
  node.raft.beginSnapshot();
  node.raft.stageChunk(chunk, isLast);
  return node;
}

test('a follower abandons its own unfinished snapshot when the leader sends one (chapter 5)', () => {
  const node = takingOwnSnapshot('own,', false);
  node.run();
  receive(node, snapshotOf());
  assert.equal(node.state.snapshot.index, 9);
  assert.deepEqual(node.restored, ['one,two,three']);
  assert.equal(node.store.chunks.length, 3);
});

test("a follower completes its own nearly finished snapshot before it installs the leader's (chapter 5)", () => {
  const node = takingOwnSnapshot('own', true);
  node.take();
  node.step(snapshotOf()[0] as Message);
  node.sync();
  node.run();
  assert.equal(node.state.snapshot.index, 2);
  receive(node, snapshotOf());
  assert.equal(node.state.snapshot.index, 9);
});

test('a follower does not acknowledge a chunk of its own snapshot as if the leader had sent it (chapter 5)', () => {
  const node = takingOwnSnapshot('own,', false);
  node.take();
  node.step(snapshotOf()[0] as Message);
  node.sync();
  const sent = node.run();
  assert.deepEqual(
    ofType(sent, 'InstallSnapshotReply').map(({ nextChunk }) => nextChunk),
    [1],
  );
  receive(node, snapshotOf().slice(1));
  assert.deepEqual(node.restored, ['one,two,three']);
});

test('a snapshot is still installed if the term changes while its last chunk is being written', () => {
  const node = behind();
  receive(node, snapshotOf().slice(0, 2));
  node.step(...snapshotOf().slice(2));
  node.take();
  node.step(requestVote(n3, n1, 3, [20, 2], { isTransfer: true }));
  assert.equal(node.state.currentTerm, 3);
  node.sync();
  node.run();
  assert.equal(node.state.snapshot.index, 9);
  assert.deepEqual(node.restored, ['one,two,three']);
  assert.equal(node.state.votedFor, n3);
});

test('a follower drops a partly received snapshot when a new leader takes over', () => {
  const node = behind();
  receive(node, snapshotOf().slice(0, 2));
  receive(node, [appendEntries(n3, n1, 3, { prev: [2, 1] })]);
  assert.equal(node.state.staging, null);
  receive(node, snapshotOf({ leader: n3, term: 3, data: ['another'] }));
  assert.deepEqual(node.restored, ['another']);
});
