import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { ask } from '../../node/server/http-node.ts';

test('a node keeps its auto-assigned HTTP port across restarts, and an added node gets one too', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0, httpPort: 0 });
  await cluster.waitForReady();
  const ports = () => cluster.status().nodes.map((node) => node.httpPort ?? 0);
  const before = ports();
  assert.equal(new Set(before).size, 3);
  await cluster.kill('n1');
  await cluster.restart('n1');
  assert.deepEqual(ports(), before);
  await cluster.add();
  await cluster.waitForReady();
  const leader = await leaderAfter(cluster, null);
  const { status, headers } = await ask(ports()[3] ?? 0, 'PUT /db/a', 'x');
  if (leader === 'n4') return assert.equal(status, 200);
  assert.equal(status, 307);
  const { httpPort } = cluster.view().nodes.find(({ id }) => id === leader) ?? {};
  assert.equal(headers.location, `http://127.0.0.1:${httpPort}/db/a`);
});
