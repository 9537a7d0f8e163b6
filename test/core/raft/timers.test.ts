/**
 * Tests a node's next deadline, and `forceElectionTimeout`, which fires the election timer early.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clusterOf } from './cluster.ts';
import {
  appendEntries,
  appendEntriesReply,
  ofType,
  preVote,
  preVoteReply,
  requestVote,
} from './messages.ts';
import { bare, makeLeader, Node, n1, n2, n3 } from './node.ts';

test('a follower schedules its timer for the end of its election timeout (3.4)', () => {
  const node = new Node();
  const { nextDeadlineMs } = node.raft;
  assert.equal(nextDeadlineMs, node.state.electionDeadlineMs);
  node.wait(nextDeadlineMs - 0.5);
  assert.equal(node.state.role, 'follower');
  node.wait(0.5);
  assert.equal(node.state.role, 'preCandidate');
  assert.ok(node.raft.nextDeadlineMs > nextDeadlineMs);
});

test('the campaignsFirst option makes a node campaign immediately in a new cluster, but not after a restart', () => {
  const options = { campaignsFirst: true };
  const fresh = new Node({ options });
  fresh.wait(0);
  assert.equal(fresh.state.role, 'preCandidate');
  const restarted = new Node({ options, currentTerm: 1 });
  restarted.wait(299);
  assert.equal(restarted.state.role, 'follower');
});

test('the node configured to campaign first sends its first commit index once all followers reply, without waiting for a heartbeat', () => {
  const commitsAfterReplies = (campaignsFirst: boolean) => {
    const node = new Node({ options: { campaignsFirst } });
    makeLeader(node);
    node.run();
    return [n2, n3, n2].map((peer) => {
      node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
      return ofType(node.run(), 'AppendEntries').map(({ leaderCommit }) => leaderCommit);
    });
  };
  assert.deepEqual(commitsAfterReplies(true), [[], [1, 1], []]);
  assert.deepEqual(commitsAfterReplies(false), [[], [], []]);
});

test('a leader schedules its timer for the next heartbeat', () => {
  const node = new Node();
  makeLeader(node);
  node.run();
  const { nowMs } = node.state;
  assert.equal(node.raft.nextDeadlineMs, nowMs + 50);
  node.wait(50);
  assert.equal(ofType(node.run(), 'AppendEntries').length, 2);
  assert.equal(node.raft.nextDeadlineMs, nowMs + 100);
});

test('a leader schedules its timer for the quorum check if that check is due before the next heartbeat (6.2)', () => {
  const node = new Node({ options: { heartbeatIntervalMs: 10_000 } });
  makeLeader(node);
  assert.equal(node.raft.nextDeadlineMs, node.state.nowMs + 600);
  node.setClock(node.raft.nextDeadlineMs);
  node.tick();
  assert.equal(node.state.role, 'follower');
});

test('a leader schedules its timer to abort a leadership transfer that takes too long (3.10)', () => {
  const node = new Node({ options: { ...bare, heartbeatIntervalMs: 10_000 } });
  makeLeader(node);
  node.raft.transferLeadership(n2);
  node.setClock(node.raft.nextDeadlineMs);
  node.tick();
  assert.equal(node.raft.transferTarget, null);
});

test('forceElectionTimeout makes a follower send PreVote (3.4, 9.6)', () => {
  const node = new Node();
  node.step(appendEntries(n2, n1, 1));
  node.run();
  node.raft.forceElectionTimeout();
  assert.deepEqual(node.run(), [preVote(n1, n2, 2, [0, 0]), preVote(n1, n3, 2, [0, 0])]);
  node.step(preVote(n3, n1, 2, [0, 0]));
  assert.deepEqual(node.run(), [preVoteReply(n1, n3, 2, true)], 'it takes no leader to be alive');
});

test('without PreVote, forceElectionTimeout makes a follower send RequestVote', () => {
  const node = new Node({ options: bare });
  node.raft.forceElectionTimeout();
  assert.deepEqual(node.run(), [requestVote(n1, n2, 1, [0, 0]), requestVote(n1, n3, 1, [0, 0])]);
});

test('forcing an election timeout on a leader does not make it step down', () => {
  const node = new Node();
  makeLeader(node);
  node.run();
  node.step(appendEntriesReply(n2, n1, 1, { match: 1 }));
  node.raft.forceElectionTimeout();
  assert.equal(node.state.role, 'leader');
});

test('forceElectionTimeout does not make a learner campaign (4.2.1)', () => {
  const node = new Node({ voters: [n2, n3], learners: [n1] });
  node.raft.forceElectionTimeout();
  assert.deepEqual(node.run(), []);
});

test('election timers that fire together split the vote, and random timeouts then elect a leader (3.4)', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.advance(100);
  cluster.isolate(n1);
  for (const id of [n2, n3]) cluster.member(id).raft.forceElectionTimeout();
  cluster.advance(1);
  for (const id of [n2, n3]) {
    const { role, currentTerm, votedFor } = cluster.member(id).state;
    assert.deepEqual([role, currentTerm, votedFor], ['candidate', 2, id]);
  }
  cluster.advance(2000);
  assert.ok(cluster.leader.state.currentTerm > 2);
});
