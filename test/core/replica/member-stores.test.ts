/** Tests that the leader records each member's store id, and that peers tell a member from another node with its id. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type NodeId, nodeId, storeIdOf } from '../../../src/core/raft/index.ts';
import { n1, n2, n3, n4 } from '../raft/node.ts';
import { type ReplicaNode, threeReplicas } from './replica-node.ts';
import { ReusedIds } from './reused-ids.ts';

function announce(node: ReplicaNode, about: NodeId, storeId: string): void {
  node.replica.handle({ type: 'nodeStore', node: about, storeId });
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

const seeds = Array.from({ length: Number(process.env.SEEDS ?? 40) }, (_, at) => at + 1);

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
