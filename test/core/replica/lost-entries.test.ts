/** Tests how a leader repairs a follower that restarts with fewer log entries than it had acknowledged. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { AppendEntriesReply, Message, NodeId, Persist } from '../../../src/core/raft/index.ts';
import type { Cluster } from '../raft/cluster.ts';
import { entriesOf, n1, n2, n3, n4 } from '../raft/node.ts';
import { connection, join, ok, type ReplicaNode, threeReplicas } from './replica-node.ts';

type Replicas = Cluster<ReplicaNode>;

function write(cluster: Replicas, count: number): void {
  for (let at = 0; at < count; at += 1) {
    cluster.leader.send(connection(), 'incr k');
    cluster.advance(10);
  }
  cluster.advance(100);
}

function lose(cluster: Replicas, id: NodeId, afterIndex: number): void {
  cluster.member(id).store.loseAfter(afterIndex);
  cluster.member(id).restart();
}

function losses({ leader }: Replicas) {
  return leader.events.filter(({ type }) => type === 'followerLostEntries');
}

function matchIndexOf({ leader }: Replicas, id: NodeId): number | undefined {
  return leader.state.leadership?.progress.get(id)?.matchIndex;
}

function isReplyOfN2(message: Message): message is AppendEntriesReply {
  return message.type === 'AppendEntriesReply' && message.from === n2;
}

/** Returns the replies that n2 sends during `act`. They are delivered too. */
function repliesDuring(cluster: Replicas, act: () => void): AppendEntriesReply[] {
  const replies: AppendEntriesReply[] = [];
  const { leader } = cluster;
  const step = leader.step;
  leader.step = (message) => {
    if (isReplyOfN2(message)) replies.push(message);
    step.call(leader, message);
  };
  act();
  leader.step = step;
  return replies;
}

test('an idle leader resends acknowledged entries that a follower has lost, and emits a followerLostEntries event', () => {
  const cluster = threeReplicas();
  write(cluster, 20);
  lose(cluster, n2, 5);
  cluster.advance(100);
  assert.equal(cluster.member(n2).value('k'), '20');
  const reason = { type: 'acknowledgedBefore', matchIndex: 21 };
  assert.deepEqual(losses(cluster), [
    { type: 'followerLostEntries', term: 1, follower: n2, reason },
  ]);
  cluster.isolate(n3);
  const request = cluster.leader.send(connection(), 'set k again');
  cluster.settle();
  assert.deepEqual(cluster.leader.outcome(request), ok, 'n2 counts for a majority again');
});

test('a follower that lost acknowledged entries gets them back from the leader while writes continue', () => {
  const cluster = threeReplicas();
  write(cluster, 20);
  lose(cluster, n2, 20);
  write(cluster, 20);
  assert.equal(cluster.member(n2).value('k'), '40');
  assert.equal(losses(cluster).length, 1);
});

test('a follower that lost acknowledged entries is sent a snapshot if the leader no longer holds them in memory', () => {
  const cluster = threeReplicas({ evictLogBytesMin: 0, shownBytesMin: 0 });
  write(cluster, 5);
  const follower = cluster.member(n2);
  follower.sendAdmin({ type: 'snapshot' });
  write(cluster, 20);
  lose(cluster, n2, follower.state.snapshot.index);
  cluster.advance(200);
  assert.equal(follower.value('k'), '25');
  assert.ok(follower.events.some(({ type }) => type === 'snapshotInstalled'));
  assert.equal(losses(cluster).length, 1);
});

test('a learner that lost its whole log gets it back from the leader', () => {
  const cluster = threeReplicas();
  const learner = join(cluster, n4);
  cluster.leader.sendAdmin({ type: 'addLearner', id: n4 });
  write(cluster, 10);
  assert.deepEqual(cluster.leader.state.configuration.learners, [n4]);
  lose(cluster, n4, 0);
  cluster.advance(100);
  assert.equal(learner.value('k'), '10');
  assert.equal(losses(cluster).length, 1);
});

test('a follower catches up after restarting with older-term entries in place of entries that it had acknowledged', () => {
  const cluster = threeReplicas();
  cluster.leader.sendAdmin({ type: 'transfer', target: n3 });
  cluster.advance(100);
  write(cluster, 1);
  const entries = entriesOf([1, 1], 2).map((entry) => ({ ...entry, kind: 'noop' as const }));
  const persist: Persist = { hardState: null, entries, snapshot: null };
  cluster.member(n2).store.write(persist);
  cluster.member(n2).restart();
  cluster.advance(100);
  assert.equal(cluster.member(n2).value('k'), '1');
  assert.equal(losses(cluster).length, 1);
});

test('late, duplicate or reordered AppendEntries rejections do not make the leader conclude that a follower lost entries', () => {
  const cluster = threeReplicas();
  cluster.isolate(n2);
  write(cluster, 2);
  cluster.heal();
  const replies = repliesDuring(cluster, () => write(cluster, 5));
  assert.ok(replies.some(({ rejection }) => rejection));
  for (const reply of [...replies, ...replies.toReversed()]) cluster.leader.step(reply);
  assert.equal(matchIndexOf(cluster, n2), 8);
  assert.deepEqual(losses(cluster), []);
});

test('a leader ignores delayed acknowledgements of entries that the follower has since lost', () => {
  const cluster = threeReplicas();
  const { leader } = cluster;
  const acknowledgements = repliesDuring(cluster, () => write(cluster, 5));
  lose(cluster, n2, 1);
  const follower = cluster.member(n2);
  const step = follower.step;
  follower.step = (message) => {
    if (message.type !== 'AppendEntries' || message.entries.length === 0)
      step.call(follower, message);
  };
  const rejections = repliesDuring(cluster, () => cluster.advance(50));
  for (const reply of acknowledgements) leader.step(reply);
  assert.ok((matchIndexOf(cluster, n2) ?? 0) <= 1);
  assert.equal(leader.state.commitIndex, 6);
  follower.step = step;
  cluster.advance(200);
  for (const reply of rejections) leader.step(reply);
  assert.equal(matchIndexOf(cluster, n2), 6);
  assert.equal(losses(cluster).length, 1);
  assert.equal(leader.id, n1);
});
