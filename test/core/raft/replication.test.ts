/**
 * Tests how a follower handles AppendEntries: the consistency check, conflicts and commits (3.5,
 * Figure 3.1).
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ByteString } from '../../../src/core/base/bytes.ts';
import { clusterOf, clusterWith } from './cluster.ts';
import { appendEntries, appendEntriesReply, ofType, rejection, theOnly } from './messages.ts';
import { bare, entriesOf, makeLeader, Node, n1, n2, n3 } from './node.ts';

/** Returns n1 in term 2, before n2 has sent it anything. */
function follower(log: readonly number[], currentTerm = 2): Node {
  return new Node({ log, currentTerm });
}

test('a new leader immediately appends a no-op entry of its term (6.4)', () => {
  const node = new Node({ log: [1, 1] });
  makeLeader(node);
  const noop = node.state.log.entryAt(node.state.log.lastIndex);
  assert.deepEqual({ ...noop }, { index: 3, term: 2, kind: 'noop', data: '' });
});

test("entries from earlier terms are committed together with the new leader's no-op (6.4)", () => {
  const cluster = clusterWith([{ log: [1, 1] }, { log: [1, 1] }, { log: [1] }]);
  cluster.elect(n2);
  cluster.advance(100);
  for (const node of cluster.members) {
    assert.equal(node.state.commitIndex, 3);
    assert.deepEqual(node.log, [1, 1, 2]);
  }
});

test('AppendEntries carries the index and term of the entry that precedes its entries (3.5)', () => {
  const node = new Node({ log: [1, 1] });
  const [message] = ofType(makeLeader(node), 'AppendEntries');
  assert.equal(message?.prevLogIndex, 2);
  assert.equal(message?.prevLogTerm, 1);
  assert.deepEqual(
    message?.entries.map(({ index, term }) => [index, term]),
    [[3, 2]],
  );
});

test('a follower whose log matches at prevLogIndex appends and acknowledges the new entries (3.5)', () => {
  const node = follower([1]);
  const entries = entriesOf([2, 2], 2);
  node.step(appendEntries(n2, n1, 2, { prev: [1, 1], entries }));
  const sent = node.run();
  assert.deepEqual(node.log, [1, 2, 2]);
  assert.deepEqual(node.store.state.entries.slice(1), entries);
  assert.deepEqual(sent.at(-1), appendEntriesReply(n1, n2, 2, { match: 3 }));
});

test('a follower without an entry at prevLogIndex rejects AppendEntries, and reports where its log ends (3.5)', () => {
  const node = follower([1, 1]);
  node.step(appendEntries(n2, n1, 2, { prev: [5, 2], entries: entriesOf([2], 6) }));
  assert.deepEqual(node.run(), [
    appendEntriesReply(n1, n2, 2, { rejection: rejection(5, { term: null, index: 3 }) }),
  ]);
  assert.deepEqual(node.log, [1, 1]);
});

test('a follower with a different term at prevLogIndex replies with that term and the index where the term starts (3.5)', () => {
  const node = follower([1, 1, 2, 2, 2], 4);
  node.step(appendEntries(n2, n1, 4, { prev: [5, 3] }));
  assert.deepEqual(node.run(), [
    appendEntriesReply(n1, n2, 4, { rejection: rejection(5, { term: 2, index: 3 }) }),
  ]);
});

test('a follower truncates a conflicting entry and all entries after it (3.5)', () => {
  const node = follower([1, 1, 1, 1], 2);
  node.step(appendEntries(n2, n1, 2, { prev: [2, 1], entries: entriesOf([2], 3) }));
  node.run();
  assert.deepEqual(node.log, [1, 1, 2]);
  assert.deepEqual(
    node.store.state.entries.map((entry) => entry.term),
    [1, 1, 2],
  );
  assert.deepEqual(
    node.events.find((event) => event.type === 'truncated'),
    {
      type: 'truncated',
      from: 3,
      to: 4,
      reason: { type: 'conflict', leader: n2, leaderTerm: 2, droppedTerms: [1], newTerm: 2 },
    },
  );
  assert.deepEqual(node.dropped, entriesOf([1, 1], 3));
});

test("a delayed AppendEntries with fewer entries does not truncate the follower's log (Figure 3.1, step 3)", () => {
  const node = follower([1]);
  const all = appendEntries(n2, n1, 2, { prev: [1, 1], entries: entriesOf([2, 2, 2], 2) });
  const few = appendEntries(n2, n1, 2, { prev: [1, 1], entries: entriesOf([2], 2) });
  const heartbeat = appendEntries(n2, n1, 2, { prev: [1, 1] });
  node.step(all, few, heartbeat);
  const sent = node.run();
  assert.deepEqual(node.log, [1, 2, 2, 2]);
  assert.equal(ofType(sent, 'AppendEntriesReply').at(-1)?.matchIndex, 4);
  node.step({ ...few, round: 2 });
  assert.equal(theOnly(node.run(), 'AppendEntriesReply').matchIndex, 4, 'it still holds all');
});

test('an AppendEntries that arrives twice changes nothing the second time (3.5)', () => {
  const node = follower([1]);
  const message = appendEntries(n2, n1, 2, { prev: [1, 1], entries: entriesOf([2, 2], 2) });
  node.step(message);
  node.run();
  node.step(message);
  assert.deepEqual(node.run(), [appendEntriesReply(n1, n2, 2, { match: 3 })]);
  assert.deepEqual(node.log, [1, 2, 2]);
});

test('a follower does not raise commitIndex past the last entry of the AppendEntries (Figure 3.1)', () => {
  const cases: [entries: number[], leaderCommit: number, commitIndex: number][] = [
    [[], 9, 1],
    [[2], 9, 2],
    [[2, 2], 9, 3],
    [[2, 2], 2, 2],
    [[2, 2], 0, 0],
  ];
  for (const [terms, commit, expected] of cases) {
    const node = follower([1, 1, 1, 1]);
    const entries = entriesOf(terms, 2);
    node.step(appendEntries(n2, n1, 2, { prev: [1, 1], entries, commit }));
    assert.equal(node.state.commitIndex, expected, `${terms} up to ${commit}`);
  }
});

test('commitIndex never decreases (Figure 3.1)', () => {
  const node = follower([2, 2, 2]);
  node.step(appendEntries(n2, n1, 2, { prev: [3, 2], commit: 3 }));
  node.step(appendEntries(n2, n1, 2, { prev: [1, 2], commit: 1 }));
  assert.equal(node.state.commitIndex, 3);
});

test("when an AppendEntries overlaps a follower's snapshot, the follower appends only the entries after the snapshot (5.1)", () => {
  const node = new Node({ base: { index: 5, term: 2 }, log: [2], currentTerm: 2 });
  const entries = entriesOf([1, 2, 2, 2, 2], 3);
  node.step(appendEntries(n2, n1, 2, { prev: [2, 1], entries, commit: 7 }));
  const sent = node.run();
  assert.deepEqual(node.log, [2, 2]);
  assert.equal(node.state.commitIndex, 7);
  assert.deepEqual(sent.at(-1), appendEntriesReply(n1, n2, 2, { match: 7 }));
});

test("a follower's log is unchanged by an AppendEntries whose entries are all covered by its snapshot (5.1)", () => {
  const node = new Node({ base: { index: 5, term: 2 }, log: [2], currentTerm: 2 });
  node.step(appendEntries(n2, n1, 2, { prev: [1, 1], entries: entriesOf([1, 1], 2), commit: 3 }));
  assert.deepEqual(node.run(), [appendEntriesReply(n1, n2, 2, { match: 3 })]);
  assert.equal(node.state.commitIndex, 5);
  assert.deepEqual(node.log, [2]);
});

test('a follower accepts an AppendEntries whose prevLogIndex and prevLogTerm match the last entry of its snapshot (5.1)', () => {
  const node = new Node({ base: { index: 5, term: 2 }, currentTerm: 3 });
  node.step(appendEntries(n2, n1, 3, { prev: [5, 2], entries: entriesOf([3], 6) }));
  node.run();
  assert.deepEqual(node.log, [3]);
});

test("an isolated leader's uncommitted entries are replaced by the new leader's when the partition heals (3.5)", () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.isolate(n1);
  const old = cluster.member(n1);
  for (let write = 0; write < 20; write += 1) old.raft.propose(`lost ${write}`);
  cluster.advance(3000);
  assert.ok(cluster.leader.id !== n1);
  assert.equal(cluster.leader.raft.propose('kept'), 3);
  cluster.heal();
  cluster.advance(2000);
  for (const node of cluster.members) {
    assert.deepEqual(
      node.committed.map((entry) => entry.data),
      ['', '', 'kept'],
    );
    assert.deepEqual(node.store.state.entries.slice(0, 3), node.committed);
  }
});

test('a leader sends AppendEntries to learners as well as voters (4.2.1)', () => {
  const voter = new Node({ voters: [n1, n2], learners: [n3] });
  const sent = ofType(makeLeader(voter), 'AppendEntries');
  assert.deepEqual(
    sent.map(({ to }) => to),
    [n2, n3],
  );
});

test("isOverloaded becomes true when a leader's uncommitted entries reach uncommittedBytesMax, and false once they commit", () => {
  const uncommittedBytesMax = 10_000;
  const node = new Node({ log: [1], options: { uncommittedBytesMax } });
  makeLeader(node);
  const bytes: ByteString = 'x'.repeat(1000);
  while (!node.raft.isOverloaded) node.raft.propose(bytes);
  assert.ok(node.state.log.bytes >= uncommittedBytesMax);
  assert.ok(node.state.log.bytes < uncommittedBytesMax + 2000);
  node.run();
  node.step(appendEntriesReply(n2, n1, 2, { match: node.state.log.lastIndex }));
  assert.ok(!node.raft.isOverloaded);
  assert.equal(node.state.leadership?.uncommittedBytes, 0);
});

test('propose throws on a node that is not the leader (3.5)', () => {
  const node = new Node();
  assert.throws(() => node.raft.propose('x'), { code: 'LETO_ASSERTION' });
});

test('a node throws when it receives a Raft message addressed to another node', () => {
  const node = new Node();
  assert.throws(() => node.step(appendEntries(n2, n3, 1)), { code: 'LETO_ASSERTION' });
});

test('a node throws on AppendEntries from a second leader in the same term (3.4)', () => {
  const node = new Node();
  node.step(appendEntries(n2, n1, 1));
  assert.throws(() => node.step(appendEntries(n3, n1, 1)), { code: 'LETO_ASSERTION' });
  const leader = new Node({ options: bare });
  makeLeader(leader);
  assert.throws(() => leader.step(appendEntries(n3, n1, 1)), { code: 'LETO_ASSERTION' });
});

test('a Raft node throws when its clock is set backwards', () => {
  const node = new Node();
  node.setClock(10);
  assert.throws(() => node.setClock(9), { code: 'LETO_ASSERTION' });
});

test('a follower answers two queued heartbeats with one reply, which carries the newer heartbeat number (3.5)', () => {
  const node = follower([1]);
  node.step(appendEntries(n2, n1, 2, { prev: [1, 1], round: 4 }));
  node.step(appendEntries(n2, n1, 2, { prev: [1, 1], round: 5 }));
  assert.deepEqual(theOnly(node.run(), 'AppendEntriesReply').round, 5);
});
