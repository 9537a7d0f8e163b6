import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toNodeReport } from '../../../src/core/telemetry/node-report.ts';
import { RaftChanges } from '../../../src/node/runtime/telemetry/raft-changes.ts';
import { type Cluster, clusterWith } from '../../core/raft/cluster.ts';
import { change } from '../../core/raft/members.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';

const counts = { keys: 0, usedBytes: 0, clients: 0, sessions: 0, syncMsP99: null };

/** Returns what each member would report now, apart from its election timer. */
function reportsOf(cluster: Cluster): string[] {
  return cluster.members.map(({ state }) =>
    JSON.stringify({ ...toNodeReport(state, counts), electionTimer: null }),
  );
}

test("RaftChanges signals a change whenever an election, write or membership change alters a node's status report", () => {
  const cluster = clusterWith([{ log: [1, 1] }, { log: [1, 1] }, { log: [1] }]);
  const changes = cluster.members.map(() => new RaftChanges());
  let reports = cluster.members.map(() => '');
  let changedReports = 0;
  const look = () => {
    const now = reportsOf(cluster);
    for (const [at, { state }] of cluster.members.entries()) {
      const isNoticed = changes[at]?.take(state);
      if (now[at] === reports[at]) continue;
      changedReports += 1;
      assert.ok(isNoticed, `${reports[at]} became ${now[at]}`);
    }
    reports = now;
  };
  const steps = [
    () => cluster.campaign(n1),
    () => cluster.settle(),
    () => cluster.leader.raft.propose('x'),
    () => cluster.isolate(n3),
    () => cluster.leader.raft.propose('y'),
    () => cluster.campaign(n2),
    () => cluster.settle(),
    () => cluster.heal(),
    () => cluster.advance(1000),
    () => change(cluster, { type: 'remove', id: n3 }),
  ];
  for (const step of steps) {
    step();
    do look();
    while (cluster.deliver((message) => message === cluster.network[0]) > 0);
  }
  assert.ok(changedReports > steps.length, `only ${changedReports} reports changed`);
});

test('telemetry detects no Raft state change while nodes only exchange heartbeats', () => {
  const cluster = clusterWith([{}, {}, {}]);
  cluster.elect(n1);
  cluster.advance(100);
  const changes = cluster.members.map(() => new RaftChanges());
  const take = () => cluster.members.map(({ state }, at) => changes[at]?.take(state));
  assert.deepEqual(take(), [true, true, true]);
  cluster.advance(1000);
  assert.deepEqual(take(), [false, false, false]);
});
