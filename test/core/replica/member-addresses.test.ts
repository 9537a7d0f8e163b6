/** Tests that when a member announces its network address, the leader records that address in the log (4.1). */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type NodeId, nodeId } from '../../../src/core/raft/index.ts';
import { Cluster } from '../raft/cluster.ts';
import { n1, n2, n3, n4 } from '../raft/node.ts';
import { ReplicaNode, threeReplicas } from './replica-node.ts';

const addresses = { n1: 'a:1', n2: 'a:2', n3: 'a:3' };

/** Three members with addresses; n1 leads, and its no-op is committed everywhere. */
function threeAtAddresses(): Cluster<ReplicaNode> {
  const voters = [n1, n2, n3];
  const cluster = new Cluster(voters.map((id) => new ReplicaNode({ id, voters, addresses })));
  cluster.elect(n1);
  cluster.advance(100);
  return cluster;
}

function announce(node: ReplicaNode, about: NodeId, address: string | null): void {
  node.replica.handle({ type: 'nodeAddress', node: about, address });
}

function addressesOf(node: ReplicaNode) {
  return node.state.configuration.addresses;
}

test('when a member tells the leader its new address, all nodes store the address and keep it across restarts (4.1)', () => {
  const cluster = threeAtAddresses();
  announce(cluster.leader, n3, 'b:3');
  cluster.advance(200);
  for (const node of cluster.members) {
    assert.deepEqual(addressesOf(node), { ...addresses, n3: 'b:3' });
    assert.deepEqual(node.state.configuration.voters, [n1, n2, n3]);
    node.restart();
    assert.deepEqual(addressesOf(node), { ...addresses, n3: 'b:3' }, 'after a restart too');
  }
});

test('a leader appends a configuration entry only when the address that a member reports differs from the stored one', () => {
  const cluster = threeAtAddresses();
  const { lastIndex } = cluster.leader.state.log;
  for (const [id, address] of Object.entries(addresses))
    announce(cluster.leader, nodeId(id), address);
  cluster.advance(200);
  assert.equal(cluster.leader.state.log.lastIndex, lastIndex);
  for (let times = 0; times < 3; times += 1) {
    announce(cluster.leader, n3, 'b:3');
    cluster.advance(200);
  }
  assert.equal(cluster.leader.state.log.lastIndex, lastIndex + 1);
});

test('a new leader adds to the cluster configuration the address changes that it learned as a follower', () => {
  const cluster = threeAtAddresses();
  const follower = cluster.member(n2);
  announce(follower, n2, 'b:2');
  announce(follower, n3, 'b:3');
  cluster.advance(200);
  assert.deepEqual(addressesOf(follower), addresses);
  cluster.elect(n2);
  cluster.advance(200);
  assert.deepEqual(addressesOf(cluster.member(n1)), { n1: 'a:1', n2: 'b:2', n3: 'b:3' });
});

test('an address change waits until the previous configuration change is committed (4.1)', () => {
  const cluster = threeAtAddresses();
  const { leader } = cluster;
  cluster.isolate(n1);
  announce(leader, n3, 'b:3');
  leader.run();
  const { lastIndex } = leader.state.log;
  announce(leader, n3, 'c:3');
  leader.run();
  assert.equal(leader.state.log.lastIndex, lastIndex);
  cluster.heal();
  cluster.advance(200);
  assert.deepEqual(addressesOf(cluster.member(n2)), { ...addresses, n3: 'c:3' });
});

test('a follower cut off from the leader does not update member addresses in the cluster configuration by itself', () => {
  const cluster = threeAtAddresses();
  const next = cluster.member(n2);
  cluster.isolate(n2);
  announce(next, n3, 'b:3');
  cluster.advance(2000);
  assert.deepEqual(addressesOf(next), addresses);
});

test("a new leader keeps a member's current address instead of restoring one that the member announced before disconnecting", () => {
  const cluster = threeAtAddresses();
  const follower = cluster.member(n2);
  announce(follower, n3, 'b:3');
  announce(follower, n3, null);
  announce(cluster.leader, n3, 'c:3');
  cluster.advance(200);
  cluster.elect(n2);
  cluster.advance(200);
  assert.deepEqual(addressesOf(cluster.leader), { ...addresses, n3: 'c:3' });
});

test('when two members swap addresses, the configuration changes only after both have reported their new address', () => {
  const cluster = threeAtAddresses();
  announce(cluster.leader, n2, 'a:3');
  cluster.advance(200);
  assert.deepEqual(addressesOf(cluster.leader), addresses, 'n3 has it');
  announce(cluster.leader, n3, 'a:2');
  cluster.advance(200);
  assert.deepEqual(addressesOf(cluster.leader), { n1: 'a:1', n2: 'a:3', n3: 'a:2' });
});

test('a leader ignores an address change that conflicts with another member, but still applies valid address changes', () => {
  const cluster = threeAtAddresses();
  announce(cluster.leader, n2, 'a:1');
  announce(cluster.leader, n3, 'b:3');
  announce(cluster.leader, n4, 'b:4');
  cluster.advance(200);
  assert.deepEqual(addressesOf(cluster.leader), { ...addresses, n3: 'b:3' }, 'n4 is no member');
});

test("a leader ignores a member's new address if the cluster configuration stores no addresses", () => {
  const cluster = threeReplicas();
  const { lastIndex } = cluster.leader.state.log;
  announce(cluster.leader, n3, 'b:3');
  cluster.advance(200);
  assert.equal(cluster.leader.state.log.lastIndex, lastIndex);
});
