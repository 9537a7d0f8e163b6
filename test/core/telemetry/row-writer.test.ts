import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ClusterRows } from '../../../src/core/control/index.ts';
import { logTermsOf } from '../../../src/core/telemetry/log-terms.ts';
import { toNodeRow } from '../../../src/core/telemetry/node-report.ts';
import { RowWriter } from '../../../src/core/telemetry/row-writer.ts';
import { clusterWith } from '../raft/cluster.ts';
import { change } from '../raft/members.ts';
import { n1, n2, n3 } from '../raft/node.ts';

test('a node publishes its Raft status to shared memory whenever the status changes, and only then', () => {
  const cluster = clusterWith([{ log: [1, 1] }, { log: [1, 1] }, { log: [1] }]);
  const rows = new ClusterRows();
  const writers = cluster.members.map(() => new RowWriter(rows));
  const look = () => {
    for (const [at, { id, state }] of cluster.members.entries()) {
      writers[at]?.write(state);
      rows.takeChanges();
      assert.deepEqual(rows.latest(id), toNodeRow(state, logTermsOf(state.log)));
      writers[at]?.write(state);
      assert.deepEqual(rows.takeChanges(), []);
    }
  };
  const steps = [
    () => cluster.campaign(n1),
    () => cluster.settle(),
    () => cluster.leader.raft.propose('x'),
    () => cluster.isolate(n3),
    () => cluster.leader.raft.propose('y'),
    () => cluster.campaign(n3),
    () => cluster.campaign(n2),
    () => cluster.settle(),
    () => cluster.heal(),
    () => cluster.settle(),
    () => change(cluster, { type: 'remove', id: n3 }),
    () => cluster.settle(),
  ];
  for (const step of steps) {
    step();
    look();
  }
});
