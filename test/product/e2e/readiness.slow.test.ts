/** The health that real nodes report in `/readyz`, in the status and to `attach --join`. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { isReady, serviceOf, toStatus } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { attachToMembers } from '../../../src/engines/remote/index.ts';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { write } from '../../engines/cluster/fault-cluster.ts';
import { until } from '../../helpers/leto.ts';
import { atEnd, endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

async function ledByN1(t: TestContext): Promise<Cluster> {
  const cluster = await endWithTest(t, startCluster({ ...steadyTiming, port: 0, httpPort: 0 }));
  await cluster.transfer('n1');
  await cluster.waitForReady();
  return cluster;
}

async function askN3(cluster: Cluster, path: string): Promise<string> {
  const response = await fetch(`http://127.0.0.1:${cluster.status().nodes[2]?.httpPort}${path}`);
  return response.text();
}

test("/readyz on a lagging follower succeeds only after it has installed the leader's snapshot", async (t) => {
  const cluster = await ledByN1(t);
  await cluster.stop('n3');
  for (let key = 0; key < 60; key += 1) await write(cluster, 'n1', `k${key}`, 'x'.repeat(100_000));
  await cluster.snapshot('n1');
  const { snapshotIndex = 0 } = cluster.status().nodes[0] ?? {};
  await cluster.link('n1', 'n3', { delayMs: 100 });
  await cluster.restart('n3');
  await until(async () => (await askN3(cluster, '/readyz')).trim() === 'ok');
  assert.equal(JSON.parse(await askN3(cluster, '/status')).snapshotIndex, snapshotIndex);
});

test("the cluster's status, /readyz and a remote monitor all report a follower as unhealthy while its disk hangs", async (t) => {
  const cluster = await ledByN1(t);
  const address = { host: '127.0.0.1', port: cluster.status().nodes[0]?.respPort ?? 0 };
  const access = { password: null, tls: null };
  const attached = new LocalCluster(await attachToMembers(address, access));
  atEnd(t, () => attached.close());

  await cluster.disk('n3', { type: 'slow', delayMs: 60_000 });
  await write(cluster, 'n1', 'a', '1');
  await until(() => cluster.status().nodes[2]?.unhealthy === 'slowDisk');
  assert.equal(cluster.status().ready, false);
  assert.match(await askN3(cluster, '/readyz'), /disk does not complete writes/);
  const service = () => serviceOf(toStatus(attached.view(), 0), attached.view()).text;
  await until(() => service() === '3 of 3 nodes reachable, 2 healthy');
  await assert.rejects(cluster.remove('n2'), /n3 is behind or not completing writes/);

  await cluster.disk('n3', { type: 'ok' });
  await cluster.waitForReady();
  await until(() => isReady(attached.view()));
});
