/**
 * Tests how a cluster upgrades to a newer rule set, which is a numbered version of the limits and costs under which
 * commands run. In these tests, version 2 differs from version 1 only in a much lower step limit for scripts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstRuleSet, StateMachineRestorer } from '../../../src/core/kv/index.ts';
import type { NodeId } from '../../../src/core/raft/index.ts';
import type { ReplicaOptions } from '../../../src/core/replica/index.ts';
import { RuleSetAgreement } from '../../../src/core/replica/rule-set-agreement.ts';
import { Cluster } from '../raft/cluster.ts';
import { n1, n2, n3, n4 } from '../raft/node.ts';
import { connection, ReplicaNode } from './replica-node.ts';

const scriptLimits = { ...firstRuleSet.scriptLimits, steps: 1000 };
const ruleSets = [firstRuleSet, { ...firstRuleSet, number: 2, scriptLimits }];

/** A script that sets its key under version 1 of the command rules. Under version 2, it hits the lower step limit first. */
const script = "for\ti=1,5000\tdo\tend\tredis.call('set',KEYS[1],'done')";

type Replicas = Cluster<ReplicaNode>;

function threeUpgraded(options: Partial<ReplicaOptions> = {}): Replicas {
  const voters = [n1, n2, n3];
  const cluster = new Cluster(
    voters.map((id) => new ReplicaNode({ id, voters, options, ruleSets, ruleSet: 1 })),
  );
  cluster.elect(n1);
  cluster.advance(100);
  return cluster;
}

function announce(cluster: Replicas, ruleSetMax: number, ...peers: NodeId[]): void {
  for (const peer of peers)
    cluster.leader.replica.handle({ type: 'peerRuleSet', peer, ruleSetMax });
}

function write(cluster: Replicas, line = 'set k v'): void {
  cluster.leader.send(connection(), line);
  cluster.advance(200);
}

function ruleSetOf(node: ReplicaNode): number {
  return node.replica.machine.keyspace.rules.number;
}

function snapshot(cluster: Replicas, node: ReplicaNode): void {
  node.sendAdmin({ type: 'snapshot' });
  cluster.advance(200);
}

test('a cluster switches to a new state machine version on the first write after all members announce support for that version', () => {
  const cluster = threeUpgraded();
  announce(cluster, 2, n2);
  announce(cluster, 1, n3);
  write(cluster);
  announce(cluster, 2, n3);
  cluster.advance(200);
  assert.deepEqual(cluster.members.map(ruleSetOf), [1, 1, 1]);
  const { lastIndex } = cluster.leader.state.log;
  write(cluster);
  assert.deepEqual(cluster.members.map(ruleSetOf), [2, 2, 2]);
  assert.equal(
    cluster.leader.state.log.lastIndex,
    lastIndex + 1,
    'they take no entry of their own',
  );
});

test('a new cluster has the latest rule set from its first write on, even if no member has been heard', () => {
  const cluster = threeUpgraded();
  write(cluster, `eval ${script} 1 first`);
  assert.deepEqual(cluster.members.map(ruleSetOf), [2, 2, 2]);
  assert.equal(cluster.leader.value('first'), undefined);
});

for (const [peerRuleSetMin, expected] of [
  [1, 1],
  [2, 2],
] as const)
  test(`in a cluster with data, a learner that was never heard counts as having rule set ${peerRuleSetMin}, if that is the least possible`, () => {
    const cluster = threeUpgraded({ peerRuleSetMin });
    announce(cluster, 1, n2, n3);
    write(cluster);
    cluster.join(new ReplicaNode({ id: n4, voters: [], ruleSets, ruleSet: 1 }));
    cluster.leader.sendAdmin({ type: 'addLearner', id: n4 });
    cluster.advance(200);
    announce(cluster, 2, n2, n3);
    write(cluster);
    assert.deepEqual(cluster.members.map(ruleSetOf), Array(4).fill(expected));
  });

test('a restarted leader does not take a cluster for new before it has applied its log', () => {
  const cluster = threeUpgraded();
  announce(cluster, 1, n2, n3);
  write(cluster);
  cluster.member(n1).restart();
  const { raftState, machine } = cluster.member(n1).replica;
  assert.equal(machine.store.size, 0);
  assert.equal(new RuleSetAgreement(cluster.member(n1).options).next(raftState, machine), null);
});

test('a cluster upgrades only to state machine version 2 if the followers support 3 but the leader does not', () => {
  const cluster = threeUpgraded();
  announce(cluster, 3, n2, n3);
  write(cluster);
  assert.deepEqual(cluster.members.map(ruleSetOf), [2, 2, 2]);
});

test('the first write, even a large one, activates the newest state machine version if all nodes are known to run the same release', () => {
  const cluster = threeUpgraded({ peersRunSameVersion: true, commandBytesPerEntryMax: 40 });
  write(cluster, `set k ${'v'.repeat(200)}`);
  assert.deepEqual(cluster.members.map(ruleSetOf), [2, 2, 2]);
  assert.equal(cluster.member(n3).value('k'), 'v'.repeat(200));
});

test('a restarted node replays log entries from before an upgrade with the old state machine version', () => {
  const cluster = threeUpgraded();
  announce(cluster, 1, n2, n3);
  write(cluster, `eval ${script} 1 before`);
  announce(cluster, 2, n2, n3);
  write(cluster, `eval ${script} 1 first`);
  write(cluster, `eval ${script} 1 later`);
  cluster.member(n2).restart();
  assert.equal(ruleSetOf(cluster.member(n2)), 1);
  cluster.advance(200);
  for (const node of cluster.members) {
    const values = ['before', 'first', 'later'].map((key) => node.value(key));
    assert.deepEqual(values, ['done', undefined, undefined]);
  }
});

test('a cluster stays on its upgraded state machine version across snapshots, restarts and leader changes', () => {
  const cluster = threeUpgraded({ trailingBytesMax: 0 });
  announce(cluster, 2, n2, n3);
  write(cluster);
  snapshot(cluster, cluster.leader);
  snapshot(cluster, cluster.member(n2));
  cluster.member(n2).restart();
  assert.equal(ruleSetOf(cluster.member(n2)), 2);
  cluster.join(new ReplicaNode({ id: n4, voters: [], ruleSets, ruleSet: 1 }));
  cluster.leader.sendAdmin({ type: 'addLearner', id: n4 });
  cluster.advance(1000);
  assert.ok(cluster.member(n4).state.snapshot.index > 0, 'n4 was sent the snapshot');
  cluster.elect(n2);
  write(cluster, `eval ${script} 1 later`);
  assert.deepEqual(cluster.members.map(ruleSetOf), [2, 2, 2, 2]);
  for (const node of cluster.members) assert.equal(node.value('later'), undefined);
});

test('a downgraded node fails with LETO_DATA_FOREIGN if its log or snapshot needs a newer state machine version', () => {
  const cluster = threeUpgraded({ peersRunSameVersion: true });
  write(cluster);
  snapshot(cluster, cluster.leader);
  const newer = { code: 'LETO_DATA_FOREIGN', message: /rule set 2, which only a newer version/ };
  const saved = cluster.leader.store.chunks.map(({ data }) => data).join('');
  assert.throws(() => new StateMachineRestorer(undefined, [firstRuleSet]).take(saved), newer);
  const downgraded = cluster.member(n3);
  downgraded.ruleSets = [firstRuleSet];
  downgraded.restart();
  assert.throws(() => cluster.advance(200), newer);
  assert.equal(downgraded.value('k'), undefined);
});
