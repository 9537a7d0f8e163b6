/**
 * Tests that late election messages cannot make a follower help depose a leader that it still hears
 * from. The leader's lease relies on this (4.2.3, 6.4.1).
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message, NodeId } from '../../../src/core/raft/index.ts';
import { appendEntries, preVoteReply, requestVote, requestVoteReply } from './messages.ts';
import { Node, n1, n2, n3, n4, n5 } from './node.ts';

/** Returns a follower that has just received a heartbeat from its leader n1 in term 1. */
function follower(): Node {
  const node = new Node({ id: n2, voters: [n1, n2, n3] });
  node.step(appendEntries(n1, n2, 1));
  node.run();
  return node;
}

test('a follower of a live leader does not adopt the higher term of a PreVote rejection (4.2.3)', () => {
  const node = follower();
  node.step(preVoteReply(n3, n2, 2, false));
  assert.equal(node.state.currentTerm, 1);
  assert.equal(node.state.leaderId, n1);
});

test('a follower of a live leader ignores a RequestVoteReply with a higher term (4.2.3)', () => {
  const node = follower();
  node.step(requestVoteReply(n3, n2, 2, false));
  assert.equal(node.state.currentTerm, 1);
  assert.equal(node.state.leaderId, n1);
});

test('a follower adopts the higher term of a vote reply once its leader has been silent for the minimum election timeout (3.3)', () => {
  for (const reply of [preVoteReply, requestVoteReply]) {
    const node = follower();
    node.wait(300);
    node.step(reply(n3, n2, 2, false));
    assert.equal(node.state.currentTerm, 2);
    assert.equal(node.state.leaderId, null);
  }
});

test('a restarted node refuses to cast a new vote for one election timeout, because a leader may still be alive (4.2.3)', () => {
  const node = new Node({ id: n2, voters: [n1, n2, n3], currentTerm: 1 });
  // The node may have heard from a leader just before it restarted.
  node.step(requestVote(n3, n2, 1, [0, 0]));
  assert.deepEqual(node.run(), [requestVoteReply(n2, n3, 1, false)]);
  assert.equal(node.state.votedFor, null);
  node.wait(300);
  node.step(requestVote(n3, n2, 1, [0, 0]));
  assert.deepEqual(node.run(), [requestVoteReply(n2, n3, 1, true)]);
});

test('a restarted node immediately grants a repeated RequestVote from the candidate that it already voted for', () => {
  const node = new Node({ id: n2, voters: [n1, n2, n3], currentTerm: 1, votedFor: n3 });
  node.step(requestVote(n3, n2, 1, [0, 0]));
  assert.deepEqual(node.run(), [requestVoteReply(n2, n3, 1, true)]);
});

test('a follower votes for the target of a leadership transfer even though the leader is alive (3.10)', () => {
  const node = follower();
  node.step({ ...requestVote(n3, n2, 2, [0, 0]), isTransfer: true });
  assert.equal(node.state.votedFor, n3);
});

/** Lets n1 campaign, and delivers every message until none is left. */
function electFirst(nodes: ReadonlyMap<NodeId, Node>): void {
  const first = nodes.get(n1) as Node;
  first.tick();
  for (let sent = first.run(); sent.length > 0;) {
    for (const message of sent) nodes.get(message.to)?.step(message);
    sent = [...nodes.values()].flatMap((each) => each.run());
  }
  assert.equal(first.state.role, 'leader');
}

/**
 * n1 leads five nodes in term 1, and n3 and n4 are cut off from it. All clocks agree, and no link
 * reorders messages. n3 campaigns and gets the vote of n4, so it needs only the vote of n2. n2
 * hears from n1 again, which renews the lease, and then receives a late PreVote rejection of term
 * 2.
 */
test('a late PreVote rejection cannot get a second leader elected while the first leader holds a lease (6.4.1)', () => {
  const voters = [n1, n2, n3, n4, n5];
  const nodes = new Map(voters.map((id) => [id, new Node({ id, voters })]));
  const node = (id: NodeId) => nodes.get(id) as Node;
  let nowMs = 0;
  const setTime = (ms: number) => {
    nowMs = ms;
    for (const each of nodes.values()) each.setClock(ms);
  };
  const to = (sent: readonly Message[], ...ids: NodeId[]) =>
    sent.filter((message) => ids.includes(message.to));
  const deliver = (sent: readonly Message[]) => {
    for (const message of sent) node(message.to).step(message);
  };

  setTime(600);
  electFirst(nodes);

  // Heartbeats reach only n5, until the election timers of n2 and n3 expire.
  const { electionDeadlineMs: deadline3 } = node(n3).state;
  const electionAtMs = Math.ceil(Math.max(deadline3, node(n2).state.electionDeadlineMs));
  for (let ms = nowMs + 50; ms <= electionAtMs; ms += 50) {
    setTime(ms);
    node(n1).tick();
    deliver(to(node(n1).run(), n5));
    deliver(to(node(n5).run(), n1));
  }
  setTime(electionAtMs);
  node(n3).tick();
  node(n2).tick();
  const preVotesOf3 = node(n3).run();
  const preVotesOf2 = node(n2).run();
  deliver(to(preVotesOf3, n2, n4));
  deliver(to(node(n2).run(), n3));
  deliver(to(node(n4).run(), n3));
  const requestsOf3 = node(n3).run();
  assert.equal(node(n3).state.role, 'candidate');
  deliver(to(requestsOf3, n4));
  deliver(to(node(n4).run(), n3));
  // n4 has voted in term 2, and so refuses n2's PreVote with that term.
  deliver(to(preVotesOf2, n4));
  const refusal = to(node(n4).run(), n2);

  // The next heartbeat also reaches n2. Together n1, n2 and n5 are a majority, which renews the
  // lease.
  setTime(Math.max(node(n1).state.leadership?.heartbeatDeadlineMs ?? 0, nowMs + 2));
  node(n1).tick();
  deliver(to(node(n1).run(), n2, n5));
  deliver(to(node(n2).run(), n1));
  deliver(to(node(n5).run(), n1));
  assert.equal(node(n1).state.leadership?.rounds.confirmedStartMs, nowMs);

  setTime(nowMs + 3);
  deliver(refusal);
  deliver(to(requestsOf3, n2));
  deliver(to(node(n2).run(), n3));
  node(n3).run();
  assert.equal(node(n2).state.leaderId, n1);
  assert.equal(node(n3).state.role, 'candidate');
  node(n1).raft.requestRead(77, 'lease');
  node(n1).run();
  assert.equal(node(n1).readResults.find(({ readId }) => readId === 77)?.index, 1);
});
