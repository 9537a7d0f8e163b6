/**
 * Tests how a node assesses its own health, how a leader assesses the health of its peers, and
 * which peer it picks for a leadership transfer.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  bestTransferTarget,
  ownHealthProblem,
  peerHealthProblem,
} from '../../../src/core/raft/index.ts';
import { clusterOf, clusterWith } from './cluster.ts';
import { appendEntries, installSnapshot, theOnly } from './messages.ts';
import { chunkOf, entriesOf, Node, n1, n2, n3 } from './node.ts';

/**
 * Advances the clock by a heartbeat interval, and delivers the entries up to `last` from n2, with
 * the commit index `commit`. Returns the node's health problem.
 */
function healthAfterAppend(node: Node, last: number, commit: number) {
  node.setClock(node.state.nowMs + 50);
  node.step(appendEntries(n2, n1, 1, { entries: entriesOf(Array(last).fill(1)), commit }));
  node.run();
  return ownHealthProblem(node.state);
}

function clusterWithLeader() {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.advance(200);
  return cluster;
}

test("a follower reports itself as healthy only once it has applied the entries up to the leader's commit index", () => {
  const node = new Node();
  assert.equal(ownHealthProblem(node.state), 'outOfTouch');
  assert.equal(healthAfterAppend(node, 25, 325), 'behind');
  assert.equal(healthAfterAppend(node, 324, 325), 'behind');
  assert.equal(healthAfterAppend(node, 325, 325), null);
});

test('a follower reports itself as unhealthy until the new leader has committed an entry of the current term', () => {
  assert.equal(healthAfterAppend(new Node({ log: [1, 1] }), 3, 0), 'behind');
});

test('a follower that is always one second behind the leader reports itself as healthy', () => {
  const node = new Node();
  for (let commit = 1; commit < 200; commit += 1)
    assert.equal(healthAfterAppend(node, Math.max(1, commit - 20), commit), null, `at ${commit}`);
});

test("a follower eventually reports itself healthy even if it always stays one entry behind the leader's commit index", () => {
  const node = new Node();
  assert.deepEqual(
    [healthAfterAppend(node, 1, 2), healthAfterAppend(node, 2, 3), healthAfterAppend(node, 3, 4)],
    ['behind', 'behind', null],
  );
});

test('a follower marked unhealthy for lagging must keep up for many heartbeats before it is healthy again', () => {
  const node = new Node();
  let commit = 1;
  while (healthAfterAppend(node, 1, commit) === null && commit < 100) commit += 1;
  assert.equal(commit, 50, 'after four election timeouts');
  const problems = Array.from({ length: 100 }, () =>
    healthAfterAppend(node, ++commit - 20, commit),
  );
  const healthyAt = problems.indexOf(null);
  assert.ok(healthyAt > 40, 'one goal is not enough');
  assert.deepEqual(new Set(problems.slice(healthyAt)), new Set([null]));
});

test('after all nodes restart, each reports itself unhealthy until it has replayed its log', () => {
  const options = { applyEntriesMax: 1 };
  const cluster = clusterWith(Array(3).fill({ log: Array(20).fill(1), options }));
  for (const node of cluster.members) {
    const take = node.take.bind(node);
    node.take = () => {
      const messages = take();
      if (node.state.lastApplied <= 20) assert.notEqual(ownHealthProblem(node.state), null);
      return messages;
    };
  }
  cluster.elect(n1);
  cluster.advance(200);
  for (const { state } of cluster.members) assert.equal(ownHealthProblem(state), null);
});

test('a follower that starts receiving a snapshot is unhealthy until it has caught up', () => {
  const node = new Node();
  assert.equal(healthAfterAppend(node, 1, 1), null);
  node.step(
    installSnapshot(n2, n1, 1, {
      last: [9, 1],
      chunk: chunkOf(['one,', 'two']),
      voters: [n1, n2, n3],
    }),
  );
  assert.equal(ownHealthProblem(node.state), 'behind');
  assert.equal(healthAfterAppend(node, 9, 9), null);
  assert.equal(node.raft.maySnapshot, true);
});

test('a node is unhealthy while a disk write takes longer than an election timeout', () => {
  const node = new Node();
  healthAfterAppend(node, 1, 1);
  node.step(appendEntries(n2, n1, 1, { entries: entriesOf([1, 1]), commit: 2 }));
  node.take();
  node.raft.diskWaited(550);
  assert.equal(ownHealthProblem(node.state), null);
  node.raft.diskWaited(50);
  assert.equal(ownHealthProblem(node.state), 'slowDisk');
  node.sync();
  assert.equal(ownHealthProblem(node.state), null);
});

test("when a follower's messages to the leader are lost, the leader reports the follower unhealthy, but the follower reports itself healthy", () => {
  const cluster = clusterWithLeader();
  cluster.cut(n3, n1);
  cluster.advance(700);
  const { state } = cluster.leader;
  assert.deepEqual(
    [n2, n3].map((id) => peerHealthProblem(state, id)),
    [null, 'outOfTouch'],
  );
  assert.deepEqual(
    cluster.members.map((node) => ownHealthProblem(node.state)),
    [null, null, null],
  );
});

test('a peer whose connection broke is not chosen for a leadership transfer until it replies again', () => {
  const cluster = clusterWithLeader();
  const { raft, state } = cluster.leader;
  assert.equal(bestTransferTarget(state), n2);
  raft.peerLost(n2);
  assert.equal(bestTransferTarget(state), n3);
  cluster.advance(50);
  assert.equal(bestTransferTarget(state), n2);
});

test('a leader prefers to transfer leadership to a peer that answered the last heartbeat', () => {
  const cluster = clusterWithLeader();
  cluster.isolate(n2);
  cluster.advance(50);
  assert.equal(bestTransferTarget(cluster.leader.state), n3);
});

test('a follower that is asked to check its disk tells the leader that the check is pending until a test write is synced', () => {
  const node = new Node();
  healthAfterAppend(node, 1, 1);
  const request = { ...appendEntries(n2, n1, 1, { round: 9 }), diskTest: 9 };
  node.step(request);
  assert.equal(theOnly(node.take(), 'AppendEntriesReply').isTestingDisk, true);
  node.sync();
  assert.equal(theOnly(node.take(), 'AppendEntriesReply').isTestingDisk, undefined);
  node.step(request);
  node.take();
  assert.equal(node.isWriting, false);
});
