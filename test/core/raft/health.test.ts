/** Whether a node counts itself as healthy, whether its leader does, and whom a leader hands over to. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  bestTransferTarget,
  ownHealthProblem,
  peerHealthProblem,
} from '../../../src/core/raft/index.js';
import { clusterOf, clusterWith } from './cluster.js';
import { appendEntries, installSnapshot, theOnly } from './messages.js';
import { chunkOf, entriesOf, Node, n1, n2, n3 } from './node.js';

/** Lets a heartbeat interval pass. Then n2 sends the entries up to `last`, and says that it has committed `commit`. */
function hear(node: Node, last: number, commit: number) {
  node.setClock(node.state.nowMs + 50);
  node.step(appendEntries(n2, n1, 1, { entries: entriesOf(Array(last).fill(1)), commit }));
  node.run();
  return ownHealthProblem(node.state);
}

function led() {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.advance(200);
  return cluster;
}

test("a follower is healthy only once it has applied the leader's commit index", () => {
  const node = new Node();
  assert.equal(ownHealthProblem(node.state), 'outOfTouch');
  assert.equal(hear(node, 25, 325), 'behind');
  assert.equal(hear(node, 324, 325), 'behind');
  assert.equal(hear(node, 325, 325), null);
});

test('the commit index of a leader that has not committed in its term proves nothing', () => {
  assert.equal(hear(new Node({ log: [1, 1] }), 3, 0), 'behind');
});

test('a follower that stays a second behind under load stays healthy', () => {
  const node = new Node();
  for (let commit = 1; commit < 200; commit += 1)
    assert.equal(hear(node, Math.max(1, commit - 20), commit), null, `at ${commit}`);
});

test('a follower that is always one heartbeat behind becomes healthy', () => {
  const node = new Node();
  assert.deepEqual(
    [hear(node, 1, 2), hear(node, 2, 3), hear(node, 3, 4)],
    ['behind', 'behind', null],
  );
});

test('a follower that has fallen far behind is healthy again once it keeps a smaller lag', () => {
  const node = new Node();
  let commit = 1;
  while (hear(node, 1, commit) === null && commit < 100) commit += 1;
  assert.equal(commit, 50, 'after four election timeouts');
  const problems = Array.from({ length: 100 }, () => hear(node, ++commit - 20, commit));
  const healthyAt = problems.indexOf(null);
  assert.ok(healthyAt > 40, 'one goal is not enough');
  assert.deepEqual(new Set(problems.slice(healthyAt)), new Set([null]));
});

test('after all nodes have restarted, none is healthy before it has replayed its log', () => {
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

test('a follower is behind as soon as it receives a snapshot, until it no longer needs it', () => {
  const node = new Node();
  assert.equal(hear(node, 1, 1), null);
  node.step(
    installSnapshot(n2, n1, 1, {
      last: [9, 1],
      chunk: chunkOf(['one,', 'two']),
      voters: [n1, n2, n3],
    }),
  );
  assert.equal(ownHealthProblem(node.state), 'behind');
  assert.equal(hear(node, 9, 9), null);
  assert.equal(node.raft.maySnapshot, true);
});

test('a node is unhealthy while a write takes longer than an election timeout', () => {
  const node = new Node();
  hear(node, 1, 1);
  node.step(appendEntries(n2, n1, 1, { entries: entriesOf([1, 1]), commit: 2 }));
  node.take();
  node.raft.diskWaited(550);
  assert.equal(ownHealthProblem(node.state), null);
  node.raft.diskWaited(50);
  assert.equal(ownHealthProblem(node.state), 'slowDisk');
  node.sync();
  assert.equal(ownHealthProblem(node.state), null);
});

test('only the leader notices a follower whose replies are lost', () => {
  const cluster = led();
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

test('a peer whose connection broke is not the successor until it answers again', () => {
  const cluster = led();
  const { raft, state } = cluster.leader;
  assert.equal(bestTransferTarget(state), n2);
  raft.peerLost(n2);
  assert.equal(bestTransferTarget(state), n3);
  cluster.advance(50);
  assert.equal(bestTransferTarget(state), n2);
});

test('a peer that has missed a heartbeat is not the successor', () => {
  const cluster = led();
  cluster.isolate(n2);
  cluster.advance(50);
  assert.equal(bestTransferTarget(cluster.leader.state), n3);
});

test('a follower says that it tests its disk until the write is synced, and writes once per test', () => {
  const node = new Node();
  hear(node, 1, 1);
  const request = { ...appendEntries(n2, n1, 1, { round: 9 }), diskTest: 9 };
  node.step(request);
  assert.equal(theOnly(node.take(), 'AppendEntriesReply').isTestingDisk, true);
  node.sync();
  assert.equal(theOnly(node.take(), 'AppendEntriesReply').isTestingDisk, undefined);
  node.step(request);
  node.take();
  assert.equal(node.isWriting, false);
});
