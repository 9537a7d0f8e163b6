/** What the engine `sentinel` tells its keeper. The keeper is a small script, and no Redis runs. */

import assert from 'node:assert/strict';
import childProcess from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { runsRedis } from '../../../src/node/platform/index.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { n1, n2, n3, replaceBuiltIn } from '../cluster/fakes.ts';

/** Reports each order as a log line of n1, refuses a pause, and dies at a kill. */
const script = `process.on('message', ({ number, order }) => {
  if (order.type === 'kill') process.exit(7);
  const error = order.type === 'pause' && { code: 'LETO_NODE_STATE', message: 'refused' };
  process.send({ type: 'lines', id: 'n1', lines: [JSON.stringify(order)] });
  process.send({ type: 'done', number, error });
});`;

test('where Redis runs, each Sentinel gets its own port and timeouts, and all nodes die with their keeper', async (t) => {
  const file = join(temporaryFolder(t), 'keeper.cjs');
  writeFileSync(file, script);
  replaceBuiltIn(
    t,
    childProcess,
    'execFile',
    (
      program: string,
      _args: unknown,
      _options: unknown,
      done: (error: null, output: object) => void,
    ) => done(null, { stdout: program === 'redis-server' ? 'v=6.2.0' : 'v=7.0.0' }),
  );
  const options = { engine: 'sentinel', port: 45_533, electionTimeoutMs: [1000, 2000] } as const;
  const starting = endWithTest(t, LocalCluster.start(options, { keeper: pathToFileURL(file) }));
  if (!runsRedis) return assert.rejects(starting, /the engine sentinel needs/);
  const cluster = await starting;
  const lastOrder = async () =>
    JSON.parse((await cluster.ask({ type: 'lines', node: n1 })).lines.at(-1) ?? '');
  const { program, masterName, nodes } = (await lastOrder()).plan;
  assert.deepEqual([program, masterName], ['valkey-server', 'mymaster']);
  assert.deepEqual(nodes, [
    { id: n1, port: 45_533, sentinelPort: 65_533, downAfterMs: 1000, askPeriodMs: 600 },
    { id: n2, port: 45_534, sentinelPort: 65_534, downAfterMs: 1500, askPeriodMs: 900 },
    { id: n3, port: 45_535, sentinelPort: 65_535, downAfterMs: 2000, askPeriodMs: 1200 },
  ]);
  await Promise.all([cluster.isolate(n1), cluster.isolate(n2)]);
  assert.equal(cluster.view().links.length, 6);
  assert.deepEqual(await lastOrder(), { type: 'links', links: cluster.view().links });
  await assert.rejects(cluster.pause(n2), { code: 'LETO_NODE_STATE', message: 'refused' });
  await assert.rejects(cluster.restart(n2), { code: 'LETO_NODE_STATE' });
  await assert.rejects(cluster.kill(n2), {
    code: 'LETO_CLUSTER_GONE',
    message: /exited with code 7/,
  });
  assert.ok(cluster.view().nodes.every(({ state, error }) => state === 'dead' && error));
  await cluster.close();
  assert.equal(existsSync(cluster.dataDir), false);
});
