/** Tests that the leader records each member's store id, and that peers tell a member from another node with its id. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  defaultRaftOptions,
  type LogIndex,
  type NodeId,
  newMemoryDisk,
  nodeId,
  Raft,
  storeConflict,
  storeIdOf,
  type Term,
} from '../../../src/core/raft/index.ts';
import { n1, n2, n3, n4 } from '../raft/node.ts';
import { type ReplicaNode, threeReplicas } from './replica-node.ts';
import { ReusedIds } from './reused-ids.ts';

function announce(node: ReplicaNode, about: NodeId, storeId: string): void {
  node.replica.handle({ type: 'peerStore', peer: about, storeId });
}

test('the store id of a member is recorded once, on all nodes, until the member is removed', () => {
  const cluster = threeReplicas();
  const { leader } = cluster;
  for (const id of [n1, n2, n3, n4]) announce(leader, id, `disk-${id}`);
  cluster.advance(200);
  announce(leader, n3, 'another');
  cluster.advance(200);
  const follower = cluster.member(n2);
  follower.restart();
  const storeIds = { n1: 'disk-n1', n2: 'disk-n2', n3: 'disk-n3' };
  assert.deepEqual(follower.state.configuration.storeIds, storeIds);
  leader.replica.handle({ type: 'admin', request: { command: { type: 'remove', id: n3 } } });
  cluster.advance(1000);
  assert.deepEqual(follower.state.configuration.storeIds, { n1: 'disk-n1', n2: 'disk-n2' });
});

test('a new member is not recorded with the store id that its silent predecessor announced', () => {
  const cluster = threeReplicas();
  const { leader } = cluster;
  announce(leader, n4, 'lost');
  leader.replica.handle({ type: 'admin', request: { command: { type: 'addLearner', id: n4 } } });
  cluster.advance(1000);
  assert.deepEqual(leader.state.configuration, { voters: [n1, n2, n3], learners: [n4] });
});

test('a member named like a property of all objects has no store id until it is recorded', () => {
  assert.equal(storeIdOf({ voters: [], learners: [], storeIds: {} }, nodeId('constructor')), null);
});

/** Starts n1 on this store, with one entry in its log. The members' stores are `one` and `two`. */
function startOn(storeId: string): Raft {
  const disk = newMemoryDisk({
    voters: [n1, n2],
    learners: [],
    storeIds: { n1: 'one', n2: 'two' },
  });
  const entry = { index: 1 as LogIndex, term: 1 as Term, kind: 'noop', data: '' } as const;
  disk.write({
    hardState: { currentTerm: entry.term, votedFor: null },
    entries: [entry],
    snapshot: null,
  });
  return new Raft({ ...defaultRaftOptions, id: n1, storeId, prngSeed: 1 }, disk.load(), 0);
}

test('a node does not campaign with a log that gives its id to another store', () => {
  const roles = ['one', 'replaced'].map((storeId) => {
    const raft = startOn(storeId);
    raft.forceElectionTimeout();
    return raft.state.role;
  });
  assert.deepEqual(roles, ['preCandidate', 'follower']);
});

test('a joining node that has no log yet gives no vote', () => {
  const disk = newMemoryDisk({ voters: [], learners: [] });
  const raft = new Raft(
    { ...defaultRaftOptions, id: n1, storeId: 'new', prngSeed: 1 },
    disk.load(),
    0,
  );
  const log = { lastLogIndex: 1 as LogIndex, lastLogTerm: 1 as Term };
  raft.step({ type: 'RequestVote', from: n2, to: n1, term: 2 as Term, isTransfer: true, ...log });
  assert.deepEqual([raft.state.currentTerm, raft.state.votedFor], [2, null]);
});

test('a record does not count against the node whose log is ahead, except for its vote', () => {
  const { state } = startOn('one');
  for (const [storeId, receiverStoreId, lastLogIndex, grantsVote, conflict] of [
    ['two', 'one', 1, true, null],
    ['two', null, 2, true, null],
    ['other', 'one', 1, false, 'senderStore'],
    ['other', 'one', 2, false, null],
    ['other', 'one', 2, true, 'senderStore'],
    ['two', 'other', 1, false, 'receiverStore'],
    ['two', 'other', 0, false, null],
  ] as const) {
    const claim = {
      storeId,
      receiverStoreId,
      lastLogIndex: lastLogIndex as LogIndex,
      lastLogTerm: 1 as Term,
    };
    assert.equal(storeConflict(state, n2, claim, grantsVote), conflict, JSON.stringify(claim));
  }
});

const seeds = Array.from({ length: 40 }, (_, at) => at + 1);

test('no committed entry is lost when ids are reused and old disks come back, and the cluster recovers', () => {
  let refusals = 0;
  for (const seed of seeds) {
    const model = new ReusedIds(seed);
    assert.doesNotThrow(() => model.run(), `seed ${seed}`);
    refusals += model.refusals;
  }
  assert.ok(refusals > seeds.length);
});

test('the same runs lose committed entries if peers do not compare store ids', () => {
  assert.throws(() => {
    for (const seed of seeds) new ReusedIds(seed, () => null).run();
  }, /committed entry/);
});
