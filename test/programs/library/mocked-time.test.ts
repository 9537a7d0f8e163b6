/** The shipped library uses real timers even in a test that mocks them. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { temporaryFolder } from '../../helpers/resources.js';

const root = fileURLToPath(new URL('../../../../', import.meta.url));

const program = `
  const { mock } = require('node:test');
  const { ControlClient, ControlServer, startCluster } = require('leto-cluster');
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'setImmediate'] });
  globalThis.queueMicrotask = () => {};
  startCluster({ nodes: 1 }).then(async (cluster) => {
    await cluster.waitFor(() => false, { timeoutMs: 1 }).catch(({ code }) => console.log(code));
    await cluster.waitForReady();
    const redis = cluster.client();
    await redis.set('greeting', 'hello');
    await cluster.kill('n1');
    await cluster.restart('n1');
    console.log(await redis.get('greeting'));
    const server = await ControlServer.take('mocked', () => {});
    await server.serve(cluster);
    const client = await ControlClient.connect('mocked');
    console.log((await client.status()).leader);
    client.close();
    await server.release(false);
    await cluster.close();
  });`;

test('a cluster, its client and its control socket work while node:test mocks all timers', async (t) => {
  const options = { cwd: root, env: { ...process.env, LETO_CLUSTER_HOME: temporaryFolder(t) } };
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', program], options);
  assert.equal(stdout, 'LETO_TIMED_OUT\nhello\nn1\n');
});
