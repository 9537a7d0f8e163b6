import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { quickElections } from '../../helpers/timing.ts';
import { leaderAfter, writeWithRetry } from '../../programs/library/faults.ts';
import { waitTimeoutMs } from './fault-cluster.ts';

test("two of three nodes elect a leader even if one's disk sync takes longer than the election timeout", async () => {
  await using cluster = await startCluster({ ...quickElections, port: 0 });
  const old = await leaderAfter(cluster, null);
  await cluster.disk(old === 'n2' ? 'n3' : 'n2', { type: 'slow', delayMs: 700 });
  await cluster.kill(old);
  assert.notEqual(await leaderAfter(cluster, old), old);
});

test('a leader whose disk hangs is replaced, and status reports its slow disk until it recovers', async () => {
  await using cluster = await startCluster({ ...quickElections, port: 0, httpPort: 0 });
  const old = await leaderAfter(cluster, null);
  const node = () => cluster.status().nodes.find(({ id }) => id === old);
  await cluster.disk(old, { type: 'slow', delayMs: 60_000 });
  await writeWithRetry(cluster, 'key', 'value');
  await cluster.waitFor(() => node()?.slowDisk === true, {
    timeoutMs: waitTimeoutMs,
    what: 'a slow disk',
  });
  await leaderAfter(cluster, old);
  const metrics = await fetch(`http://127.0.0.1:${node()?.httpPort}/metrics`);
  assert.match(await metrics.text(), /^leto_disk_is_slow 1$/m);
  await cluster.disk(old, { type: 'ok' });
  await cluster.waitFor(() => !node()?.slowDisk, {
    timeoutMs: waitTimeoutMs,
    what: 'a healthy disk',
  });
});
