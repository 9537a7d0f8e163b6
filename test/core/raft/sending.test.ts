/**
 * Tests how much a leader sends in one call of `drainReady`, which returns Raft's pending output. The limits per peer
 * are tested in progress.test.ts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appendEntriesReply, ofType } from './messages.ts';
import { makeLeader, Node, type NodeSetup, n1, n2, n3 } from './node.ts';

/** Returns n1 as the leader of term 1, which pipelines entries to n2 and n3. */
function streaming(options: NodeSetup['options'] = {}): Node {
  const node = new Node({ options });
  makeLeader(node);
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
  node.run();
  return node;
}

/**
 * Takes the leader's pending output once, and returns the receiver and the entry indexes of each message that has
 * entries.
 */
function turn(node: Node): string[] {
  const sent = ofType(node.take(), 'AppendEntries').filter(({ entries }) => entries.length > 0);
  return sent.map(({ to, entries }) => `${to} ${entries.map(({ index }) => index).join()}`);
}

test('a leader sends a backlog to its peers in round-robin order', () => {
  const node = streaming({ appendBytesMax: 100 });
  for (let at = 0; at < 3; at += 1) node.raft.propose('x'.repeat(80));
  assert.deepEqual(turn(node), ['n2 2', 'n3 2', 'n2 3', 'n3 3', 'n2 4', 'n3 4']);
  assert.equal(node.raft.hasMoreToSend, false);
});

test('a leader sends a backlog of entries in several batches of limited size', () => {
  const node = streaming({ appendBytesMax: 100, sendBytesPerTurnMax: 200 });
  for (let at = 0; at < 3; at += 1) node.raft.propose('x'.repeat(80));
  assert.deepEqual(turn(node), ['n2 2', 'n3 2']);
  assert.equal(node.raft.hasMoreToSend, true);
  assert.deepEqual(turn(node), ['n2 3', 'n3 3']);
  assert.deepEqual(turn(node), ['n2 4', 'n3 4']);
  assert.equal(node.raft.hasMoreToSend, false);
});

test('a leader sends a new entry to all peers together, even if that exceeds its limit on bytes sent at one time', () => {
  const node = streaming({ sendBytesPerTurnMax: 1 });
  node.raft.propose('x'.repeat(500));
  assert.deepEqual(turn(node), ['n2 2', 'n3 2']);
});

test('a leader sends heartbeats on time even when many entries are waiting to be sent', () => {
  const node = streaming({ appendBytesMax: 100, sendBytesPerTurnMax: 100 });
  for (let at = 0; at < 5; at += 1) node.raft.propose('x'.repeat(80));
  node.take();
  node.wait(50);
  const round = node.state.leadership?.rounds.latest;
  const sent = ofType(node.take(), 'AppendEntries');
  for (const peer of [n2, n3]) {
    assert.ok(sent.some((message) => message.to === peer && message.round === round));
  }
});

test("a leader's hasMoreToSend is false while every peer has the maximum number of messages in flight", () => {
  const node = streaming({ inflightMessagesMax: 1, sendBytesPerTurnMax: 1 });
  for (let at = 0; at < 3; at += 1) node.raft.propose('x');
  node.take();
  node.raft.propose('y');
  assert.equal(node.raft.hasMoreToSend, false);
  node.step(appendEntriesReply(n2, n1, 1, { match: 4 }));
  assert.equal(node.raft.hasMoreToSend, true);
});

test('hasMoreToSend is false on a follower, because only leaders send entries', () => {
  assert.equal(new Node().raft.hasMoreToSend, false);
});
