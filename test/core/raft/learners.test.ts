/** Tests learners, which receive the log before they are promoted to voters (4.2.1). */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clusterOf, emptyNode } from './cluster.ts';
import { change, leader, refusalOf } from './members.ts';
import { appendEntriesReply, ofType, preVote, preVoteReply, rejection } from './messages.ts';
import { Node, n1, n2, n3, n4 } from './node.ts';

test('a server that was never added cannot be promoted (4.2.1)', () => {
  assert.equal(refusalOf(leader(), { type: 'promote', id: n4 }), 'notMember');
});

/**
 * A leader numbers its heartbeats, and this is the number of the first one after n4 joins. The leader ignores replies
 * from n4 that carry a lower number.
 */
const round = 2;

/** Returns n1, which leads n2 and n3 in term 1 and has just added n4 as a learner. */
function withLearner(): Node {
  const node = leader({ options: { promotionLagEntriesMax: 3 } });
  node.raft.proposeChange({ type: 'addLearner', id: n4 });
  node.run();
  node.step(appendEntriesReply(n2, n1, 1, { match: 2 }));
  node.run();
  return node;
}

test('a new server receives the log as a learner, and can then be promoted to voter (4.2.1)', () => {
  const node = withLearner();
  node.step(
    appendEntriesReply(n4, n1, 1, { round, rejection: rejection(2, { term: null, index: 1 }) }),
  );
  const [message] = ofType(node.run(), 'AppendEntries').filter(({ to }) => to === n4);
  assert.deepEqual(
    message?.entries.map(({ index }) => index),
    [1, 2],
  );
  node.step(appendEntriesReply(n4, n1, 1, { round, match: 2 }));
  node.raft.proposeChange({ type: 'promote', id: n4 });
  assert.deepEqual(node.state.configuration, { voters: [n1, n2, n3, n4], learners: [] });
});

test('a leader ignores a delayed reply that a re-added server sent before its removal (4.2.1)', () => {
  const node = withLearner();
  const late = appendEntriesReply(n4, n1, 1, { round, match: 2 });
  node.raft.proposeChange({ type: 'remove', id: n4 });
  node.run();
  node.step(appendEntriesReply(n2, n1, 1, { match: 3 }));
  node.run();
  node.raft.proposeChange({ type: 'addLearner', id: n4 });
  node.step(late);
  assert.equal(node.state.leadership?.progress.get(n4)?.matchIndex, 0);
  node.run();
  node.step(appendEntriesReply(n2, n1, 1, { match: 4 }));
  assert.equal(refusalOf(node, { type: 'promote', id: n4 }), 'notCaughtUp');
  node.step(appendEntriesReply(n4, n1, 1, { round: round + 1, match: 4 }));
  assert.equal(refusalOf(node, { type: 'promote', id: n4 }), null);
});

test('a learner cannot be promoted until the leader knows that it is at most promotionLagEntriesMax entries behind (4.2.1)', () => {
  const node = withLearner();
  assert.equal(refusalOf(node, { type: 'promote', id: n4 }), 'notCaughtUp');
  for (let write = 0; write < 8; write += 1) node.raft.propose('x');
  node.run();
  node.step(appendEntriesReply(n4, n1, 1, { round, match: 6 }));
  assert.equal(refusalOf(node, { type: 'promote', id: n4 }), 'notCaughtUp');
  node.step(appendEntriesReply(n4, n1, 1, { round, match: 7 }));
  assert.equal(refusalOf(node, { type: 'promote', id: n4 }), null);
});

test('a leader needs no learner to stay leader, and cannot use a learner to form a commit majority (4.2.1)', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.join(emptyNode(n4));
  change(cluster, { type: 'addLearner', id: n4 });
  cluster.isolate(n4);
  cluster.advance(3000);
  assert.equal(cluster.leader.id, n1);
  cluster.heal();
  cluster.isolate(n2, n3);
  const index = cluster.leader.raft.propose('x');
  cluster.advance(300);
  assert.ok(cluster.member(n1).state.commitIndex < index, 'leader and learner are no majority');
});

test('a learner never starts an election, however long it is disconnected (4.2.1)', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.join(emptyNode(n4));
  change(cluster, { type: 'addLearner', id: n4 });
  cluster.isolate(n4);
  cluster.advance(5000);
  assert.equal(cluster.member(n4).state.role, 'follower');
  assert.equal(cluster.member(n4).state.currentTerm, 1);
});

test('a joining server does not campaign before it has received the list of members (4.2.1)', () => {
  const node = emptyNode(n4);
  node.wait(5000);
  assert.deepEqual(node.run(), []);
  assert.equal(node.state.currentTerm, 0);
});

test('a learner grants a PreVote, because it may have been promoted to voter without knowing yet (4.1)', () => {
  const node = new Node({ id: n4, voters: [n1, n2, n3], learners: [n4], currentTerm: 1 });
  node.setClock(1000);
  node.step(preVote(n1, n4, 2, [0, 0]));
  assert.deepEqual(node.run(), [preVoteReply(n4, n1, 2, true)]);
});
