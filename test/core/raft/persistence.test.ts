/**
 * Tests the rule of src/core/raft/ready.ts that no message is sent before the state that it depends
 * on is on disk (3.8).
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Raft } from '../../../src/core/raft/index.ts';
import {
  appendEntries,
  appendEntriesReply,
  ofType,
  requestVote,
  requestVoteReply,
} from './messages.ts';
import { bare, entriesOf, makeLeader, Node, n1, n2, n3 } from './node.ts';

test('a vote is not sent until it is persisted (3.8)', () => {
  const node = new Node({ options: bare });
  node.step(requestVote(n2, n1, 1, [0, 0]));
  assert.deepEqual(node.take(), []);
  assert.equal(node.store.state.hardState.votedFor, null);
  node.sync();
  assert.deepEqual(node.take(), [requestVoteReply(n1, n2, 1, true)]);
});

test('a vote is not sent until it is persisted, even if its term is already on disk (3.8)', () => {
  const node = new Node({ currentTerm: 1 });
  node.wait(300);
  node.step(requestVote(n2, n1, 1, [0, 0]));
  assert.deepEqual(node.take(), []);
  node.sync();
  assert.deepEqual(node.take(), [requestVoteReply(n1, n2, 1, true)]);
});

test('a candidate sends RequestVote only after it has persisted its own vote (3.8)', () => {
  const node = new Node({ options: bare });
  node.wait(600);
  assert.deepEqual(node.take(), []);
  node.sync();
  assert.deepEqual(node.store.state.hardState, { currentTerm: 1, votedFor: n1 });
  assert.equal(ofType(node.take(), 'RequestVote').length, 2);
});

test("a candidate's own vote counts only when it is durable (3.8)", () => {
  const node = new Node({ options: bare });
  node.wait(600);
  node.take();
  node.step(requestVoteReply(n2, n1, 1, true));
  assert.equal(node.state.role, 'candidate');
  node.sync();
  assert.equal(node.state.role, 'leader');
});

test('a follower acknowledges only the entries that it has persisted (Figure 3.1)', () => {
  const node = new Node({ log: [1] });
  node.step(appendEntries(n2, n1, 1, { prev: [1, 1], entries: entriesOf([1, 1], 2) }));
  assert.deepEqual(node.take(), [appendEntriesReply(n1, n2, 1, { match: 1 })]);
  assert.deepEqual(node.take(), []);
  node.sync();
  assert.deepEqual(node.take(), [appendEntriesReply(n1, n2, 1, { match: 3 })]);
});

test('a follower does not reply to AppendEntries of a new term until it has persisted that term (3.8)', () => {
  const node = new Node({ log: [1] });
  node.step(appendEntries(n2, n1, 2, { prev: [1, 1], entries: entriesOf([2], 2) }));
  assert.deepEqual(node.take(), []);
  node.sync();
  assert.equal(node.store.state.hardState.currentTerm, 2);
  assert.equal(ofType(node.take(), 'AppendEntriesReply').at(-1)?.matchIndex, 2);
});

test('the term, the vote and new entries are persisted in one atomic write (3.8)', () => {
  const node = new Node({ log: [1] });
  node.step(appendEntries(n2, n1, 2, { prev: [1, 1], entries: entriesOf([2], 2) }));
  const { persist } = node.raft.drainReady();
  assert.deepEqual(persist, {
    hardState: { currentTerm: 2, votedFor: null },
    entries: entriesOf([2], 2),
    snapshot: null,
  });
});

test('only one disk write is in flight, and entries proposed meanwhile are batched into the next write (10.2.2)', () => {
  const node = new Node();
  makeLeader(node);
  node.raft.propose('a');
  assert.equal(node.raft.drainReady().persist?.entries.length, 1);
  for (const data of ['b', 'c', 'd']) {
    node.raft.propose(data);
    assert.equal(node.raft.drainReady().persist, null);
  }
  node.raft.persisted();
  const { persist } = node.raft.drainReady();
  assert.deepEqual(
    persist?.entries.map((entry) => entry.data),
    ['b', 'c', 'd'],
  );
  assert.equal(persist?.hardState, null, 'it has not changed');
});

test('a follower writes and acknowledges a large backlog in batches of at most persistBytesMax', () => {
  const node = new Node({ options: { persistBytesMax: 100 } });
  node.step(appendEntries(n2, n1, 1, { entries: entriesOf(Array(10).fill(1)) }));
  const acknowledged = ofType(node.run(), 'AppendEntriesReply').map((reply) => reply.matchIndex);
  assert.deepEqual(acknowledged, [0, 2, 4, 6, 8, 10]);
});

test('a node never sends its vote if a newer term begins while the vote is being persisted (3.3)', () => {
  const node = new Node({ options: bare });
  node.step(requestVote(n2, n1, 1, [0, 0]));
  node.take();
  node.step(requestVote(n3, n1, 2, [0, 0]));
  node.sync();
  assert.deepEqual(node.take(), [], 'the vote of term 1 is void, that of term 2 not durable');
  node.sync();
  assert.deepEqual(node.take(), [requestVoteReply(n1, n3, 2, true)]);
});

test('entries that are truncated while being written do not count as durable (3.5)', () => {
  const node = new Node({ log: [1] });
  node.step(appendEntries(n2, n1, 1, { prev: [1, 1], entries: entriesOf([1, 1], 2) }));
  node.take();
  node.step(appendEntries(n3, n1, 2, { prev: [1, 1], entries: entriesOf([2], 2) }));
  node.sync();
  assert.equal(node.state.durable.lastIndex, 1);
  node.take();
  node.sync();
  assert.equal(ofType(node.take(), 'AppendEntriesReply').at(-1)?.matchIndex, 2);
  assert.deepEqual(
    node.store.state.entries.map((entry) => entry.term),
    [1, 2],
  );
});

test('a follower writes an entry again before acknowledging it if the entry was truncated and resent during the first write', () => {
  const node = new Node({ log: [1] });
  const lost = appendEntries(n2, n1, 1, { prev: [1, 1], entries: entriesOf([1], 2) });
  node.step(lost);
  node.take();
  node.step(appendEntries(n3, n1, 2, { prev: [1, 1], entries: entriesOf([2], 2) }));
  node.step(appendEntries(n2, n1, 3, { prev: [1, 1], entries: entriesOf([1], 2) }));
  assert.deepEqual(node.log, [1, 1]);
  node.sync();
  assert.deepEqual(ofType(node.take(), 'AppendEntriesReply'), []);
  node.sync();
  assert.equal(ofType(node.take(), 'AppendEntriesReply').at(-1)?.matchIndex, 2);
});

test('a node that crashes during a disk write restarts with its previous log and term (3.8)', () => {
  const node = new Node({ log: [1, 1] });
  node.step(appendEntries(n2, n1, 3, { prev: [1, 1], entries: entriesOf([3], 2) }));
  node.take();
  node.restart();
  assert.deepEqual(node.log, [1, 1]);
  assert.equal(node.state.currentTerm, 1);
});

test('a node restarts with its term, its vote and its log, as a follower (3.8)', () => {
  const node = new Node({ options: bare });
  makeLeader(node);
  node.raft.propose('x');
  node.run();
  node.restart();
  assert.equal(node.state.role, 'follower');
  assert.equal(node.state.currentTerm, 1);
  assert.equal(node.state.votedFor, n1);
  assert.deepEqual(node.log, [1, 1]);
  assert.equal(node.state.commitIndex, 0, 'commitIndex is volatile (Figure 3.1)');
  assert.deepEqual(node.run(), []);
});

test('the Raft constructor throws on a stored log with a gap or with decreasing terms (3.5)', () => {
  const first = entriesOf([2, 2]);
  const gap = [...first, ...entriesOf([2], 4)];
  const falling = [...first, ...entriesOf([1], 3)];
  for (const entries of [gap, falling]) {
    const { options, store } = new Node({ currentTerm: 2 });
    assert.throws(() => new Raft(options, { ...store.state, entries }, 0), {
      code: 'LETO_ASSERTION',
    });
  }
});

test('a node queues at most outboxMessagesMax outgoing messages while it waits for a disk write', () => {
  const node = new Node({ options: { ...bare, outboxMessagesMax: 5 } });
  for (let ask = 0; ask < 20; ask += 1) node.step(requestVote(n2, n1, 1, [0, 0]));
  node.take();
  assert.equal(node.state.outbox.length, 5);
  node.sync();
  assert.equal(node.take().length, 5);
});

test('Raft throws if a disk write is reported as complete when none is in flight', () => {
  const node = new Node();
  assert.throws(() => node.raft.persisted(), { code: 'LETO_ASSERTION' });
});
