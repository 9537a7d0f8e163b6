/** Leadership transfer (3.10). */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NodeId } from '../../../src/core/raft/index.ts';
import { type Cluster, clusterOf } from './cluster.ts';
import {
  appendEntries,
  appendEntriesReply,
  ofType,
  requestVote,
  requestVoteReply,
  theOnly,
  timeoutNow,
} from './messages.ts';
import { makeLeader, Node, type NodeSetup, n1, n2, n3, n4 } from './node.ts';

/** Returns n1 as the leader of term 1. Both followers hold its whole log. */
function leader(setup: NodeSetup = {}): Node {
  const node = new Node(setup);
  makeLeader(node);
  acknowledge(node, 1);
  node.run();
  return node;
}

function acknowledge(node: Node, match: number, peers: readonly NodeId[] = [n2, n3]): void {
  for (const peer of peers) node.step(appendEntriesReply(peer, n1, 1, { match }));
}

/** Returns three nodes, with n1 as the leader of term 1. */
function clusterOfThree(options: NodeSetup['options'] = {}): Cluster {
  const cluster = clusterOf(3, options);
  cluster.elect(n1);
  cluster.advance(100);
  return cluster;
}

test('a leader immediately sends TimeoutNow to a transfer target that is up to date (3.10)', () => {
  const node = leader();
  assert.ok(node.raft.transferLeadership(n2));
  assert.deepEqual(theOnly(node.run(), 'TimeoutNow'), timeoutNow(n1, n2, 1));
  assert.deepEqual(node.events.at(-1), { type: 'transferStarted', term: 1, target: n2 });
});

test('a leader sends TimeoutNow only once per transfer (3.10)', () => {
  const node = leader();
  node.raft.transferLeadership(n2);
  node.run();
  node.wait(100);
  assert.deepEqual(ofType(node.run(), 'TimeoutNow'), []);
});

test('transferTarget is null until a leadership transfer starts, and then names the target node (3.10, step 1)', () => {
  const node = leader();
  assert.equal(node.raft.transferTarget, null);
  node.raft.transferLeadership(n2);
  assert.equal(node.raft.transferTarget, n2);
});

test('a leader refuses membership changes during a leadership transfer (3.10, 4.1)', () => {
  const node = leader();
  node.raft.transferLeadership(n2);
  const answer = node.raft.proposeChange({ type: 'remove', id: n3 });
  assert.deepEqual(answer, { refusal: 'notReady' });
});

test('a leader sends TimeoutNow only after the transfer target has acknowledged all entries (3.10, step 2)', () => {
  const node = leader();
  const index = node.raft.propose('x');
  node.run();
  acknowledge(node, index, [n3]);
  node.raft.transferLeadership(n2);
  assert.deepEqual(ofType(node.run(), 'TimeoutNow'), []);
  acknowledge(node, index, [n2]);
  assert.equal(theOnly(node.run(), 'TimeoutNow').to, n2);
});

test('a leader commits and applies all entries before it sends TimeoutNow (3.10)', () => {
  const node = leader({ voters: [n1, n2, n3, n4, 'n5' as NodeId] });
  acknowledge(node, 1, [n4]);
  const index = node.raft.propose('x');
  node.run();
  node.raft.transferLeadership(n2);
  acknowledge(node, index, [n2]);
  assert.deepEqual(ofType(node.run(), 'TimeoutNow'), [], 'two of five hold it');
  acknowledge(node, index, [n3]);
  node.take();
  assert.equal(node.committed.at(-1)?.data, 'x');
  assert.equal(theOnly(node.run(), 'TimeoutNow').to, n2);
});

test('a node that receives TimeoutNow skips PreVote, and marks its RequestVote as part of a leadership transfer (3.10, 4.2.3)', () => {
  const node = new Node();
  node.step(appendEntries(n2, n1, 1));
  node.run();
  node.step(timeoutNow(n2, n1, 1));
  const sent = node.run();
  assert.equal(node.state.role, 'candidate');
  assert.equal(node.state.currentTerm, 2);
  assert.deepEqual(ofType(sent, 'PreVote'), []);
  assert.deepEqual(
    ofType(sent, 'RequestVote').map(({ to, isTransfer }) => [to, isTransfer]),
    [
      [n2, true],
      [n3, true],
    ],
  );
});

test('a follower of a live leader grants a RequestVote only if the request is part of a leadership transfer (4.2.3)', () => {
  const node = new Node();
  node.step(appendEntries(n2, n1, 1));
  node.run();
  node.step(requestVote(n3, n1, 2, [0, 0], { isTransfer: false }));
  assert.deepEqual(node.run(), []);
  node.step(requestVote(n3, n1, 2, [0, 0], { isTransfer: true }));
  assert.deepEqual(node.run(), [requestVoteReply(n1, n3, 2, true)]);
});

test("a RequestVote sent during a leadership transfer is still rejected if the candidate's log is behind (3.6.1)", () => {
  const node = new Node({ log: [1, 1] });
  node.step(requestVote(n3, n1, 2, [1, 1], { isTransfer: true }));
  assert.deepEqual(node.run(), [requestVoteReply(n1, n3, 2, false)]);
});

test('if the election for a leadership transfer times out, the candidate retries with PreVote (9.6)', () => {
  const node = new Node();
  node.step(appendEntries(n2, n1, 1));
  node.run();
  node.step(timeoutNow(n2, n1, 1));
  node.run();
  node.wait(600);
  assert.equal(node.state.role, 'preCandidate');
});

for (const [what, prepare] of [
  ['from an older term', (node: Node) => node.step(appendEntries(n3, n1, 2))],
  ['from a node that is not the leader', (node: Node) => node.step(appendEntries(n3, n1, 1))],
  ['sent to a node that knows no leader', () => {}],
] as const) {
  test(`a TimeoutNow ${what} is ignored (3.10)`, () => {
    const node = new Node({ currentTerm: 1 });
    prepare(node);
    node.run();
    const { currentTerm } = node.state;
    node.step(timeoutNow(n2, n1, 1));
    assert.deepEqual(node.run(), []);
    assert.equal(node.state.currentTerm, currentTerm);
    assert.equal(node.state.role, 'follower');
  });
}

test('a leader refuses to transfer leadership to a learner, and a learner ignores TimeoutNow (3.10, 4.2.1)', () => {
  const node = leader({ voters: [n1, n2], learners: [n3] });
  assert.ok(!node.raft.transferLeadership(n3));
  const learner = new Node({ id: n3, voters: [n1, n2], learners: [n3] });
  learner.step(appendEntries(n1, n3, 1));
  learner.run();
  learner.step(timeoutNow(n1, n3, 1));
  assert.deepEqual(learner.run(), []);
});

test('transferLeadership returns false on a follower, or if the target is the leader itself or not a member (3.10)', () => {
  const node = leader();
  assert.ok(!node.raft.transferLeadership(n4));
  assert.ok(!node.raft.transferLeadership(n1));
  assert.ok(!new Node().raft.transferLeadership(n2));
  assert.equal(node.raft.transferTarget, null);
});

test('the target of a leadership transfer wins the next term without waiting for an election timeout (3.10)', () => {
  const cluster = clusterOfThree();
  cluster.leader.raft.transferLeadership(n3);
  cluster.settle();
  assert.equal(cluster.leader.id, n3);
  assert.equal(cluster.leader.state.currentTerm, 2);
  assert.equal(cluster.inRole('leader').length, 1);
  assert.equal(cluster.leader.state.commitIndex, 2);
});

test('a leadership transfer succeeds with every combination of PreVote and CheckQuorum (9.6, 6.2)', () => {
  for (const preVote of [true, false]) {
    for (const checkQuorum of [true, false]) {
      const cluster = clusterOfThree({ preVote, checkQuorum });
      cluster.leader.raft.transferLeadership(n2);
      cluster.settle();
      assert.equal(cluster.leader.id, n2, `${preVote} ${checkQuorum}`);
    }
  }
});

test('a transfer target that was disconnected catches up and then becomes leader (3.10, step 2)', () => {
  const cluster = clusterOfThree();
  cluster.isolate(n2);
  for (let write = 0; write < 20; write += 1) cluster.leader.raft.propose('x');
  cluster.advance(100);
  cluster.heal();
  cluster.leader.raft.transferLeadership(n2);
  cluster.advance(200);
  assert.equal(cluster.leader.id, n2);
  assert.equal(cluster.leader.state.commitIndex, 22);
});

test('a leader aborts a transfer to an unreachable target after an election timeout (3.10, step 3)', () => {
  const cluster = clusterOfThree();
  cluster.isolate(n2);
  cluster.leader.raft.transferLeadership(n2);
  cluster.advance(590);
  assert.equal(cluster.leader.raft.transferTarget, n2);
  cluster.advance(10);
  assert.equal(cluster.leader.id, n1);
  assert.equal(cluster.leader.raft.transferTarget, null, 'it takes commands again');
  assert.equal(cluster.leader.state.currentTerm, 1);
  assert.deepEqual(cluster.leader.events.at(-1), { type: 'transferFailed', term: 1, target: n2 });
});

test('after a failed transfer, a leader can transfer leadership to another target (3.10)', () => {
  const cluster = clusterOfThree();
  cluster.isolate(n2);
  cluster.leader.raft.transferLeadership(n2);
  cluster.advance(600);
  assert.ok(cluster.leader.raft.transferLeadership(n3));
  cluster.settle();
  assert.equal(cluster.leader.id, n3);
});

test('a leader stops serving lease-based reads once it has sent TimeoutNow, even if the leadership transfer fails (3.10, 6.4.1)', () => {
  const cluster = clusterOfThree();
  const { leader: old } = cluster;
  old.raft.requestRead(1, 'lease');
  old.run();
  assert.equal(old.readResults.length, 1, 'before that there is');
  old.raft.transferLeadership(n2);
  cluster.collect();
  cluster.drop(({ type }) => type === 'TimeoutNow');
  cluster.advance(1000);
  assert.equal(old.raft.transferTarget, null);
  old.raft.requestRead(2, 'lease');
  old.run();
  assert.equal(old.readResults.length, 1, 'the TimeoutNow may still be under way');
});

test('an old leader serves no lease read after a delayed TimeoutNow has made another node leader (3.10)', () => {
  const cluster = clusterOfThree();
  const { leader: old } = cluster;
  old.raft.transferLeadership(n2);
  cluster.collect();
  const late = theOnly(cluster.network, 'TimeoutNow');
  cluster.drop();
  cluster.advance(1000);
  cluster.network.push(late);
  cluster.deliver(({ type }) => type === 'TimeoutNow');
  cluster.isolate(n1);
  cluster.settle();
  assert.equal(cluster.member(n2).state.role, 'leader');
  assert.equal(old.state.role, 'leader', 'it has not heard of it');
  old.raft.requestRead(1, 'lease');
  old.run();
  assert.deepEqual(old.readResults, []);
});

test('a leader refuses to transfer leadership to a server whose removal is pending (3.10, 4.1)', () => {
  const node = leader();
  node.raft.proposeChange({ type: 'remove', id: n3 });
  assert.ok(!node.raft.transferLeadership(n3));
});

test('a leader that is deposed during a leadership transfer cancels the transfer (3.3)', () => {
  const cluster = clusterOfThree();
  cluster.isolate(n2);
  const old = cluster.leader;
  old.raft.transferLeadership(n2);
  old.step(appendEntries(n3, n1, 5));
  assert.equal(old.raft.transferTarget, null);
  assert.equal(old.state.role, 'follower');
});
