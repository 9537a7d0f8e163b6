/** The shipped library uses real timers even in a test that mocks them. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { temporaryFolder } from '../../helpers/resources.ts';
import { quickElections } from '../../helpers/timing.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const dayMs = 86_400_000;

const program = `
  const { mock } = require('node:test');
  const { connectCluster, startCluster } = require('leto-cluster');
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'setImmediate'] });
  globalThis.queueMicrotask = () => {};
  startCluster({ nodes: 1, name: 'mocked' }).then(async (cluster) => {
    await cluster.waitFor(() => false, { timeoutMs: 1 }).catch(({ code }) => console.log(code));
    await cluster.waitForReady();
    const redis = cluster.client();
    await redis.set('greeting', 'hello');
    await cluster.kill('n1');
    await cluster.restart('n1');
    console.log(await redis.get('greeting'));
    const connected = await connectCluster({ name: 'mocked' });
    console.log((await connected.leader()).id);
    await connected.close();
    await cluster.close();
  });`;

test('a cluster, its client and its control socket work while node:test mocks all timers', async (t) => {
  const options = { cwd: root, env: { ...process.env, LETO_CLUSTER_HOME: temporaryFolder(t) } };
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', program], options);
  assert.equal(stdout, 'LETO_TIMED_OUT\nhello\nn1\n');
});

const load = `const { startCluster } = require('leto-cluster');`;

/**
 * The clocks jump by years in every millisecond, and no fake timer ever fires. `process.nextTick` stays real, because
 * Node's own sockets need it.
 */
const fake = `
  const repeat = setInterval;
  Date.now = () => 0;
  const clock = require('@sinonjs/fake-timers').install({ toNotFake: ['nextTick'] });
  let jumps = 0;
  repeat(() => {
    clock.reset();
    clock.tick(++jumps * 1e11);
  }, 1).unref();`;

/** The second start pauses between its attempts to lock the folder, and the election needs the nodes' clock to run. */
const useClocks = `
  (async () => {
    const dataDir = process.argv[1];
    const cluster = await startCluster({ ...${JSON.stringify(quickElections)}, dataDir });
    await startCluster({ dataDir }).catch(({ code }) => console.log(code));
    await cluster.speed(0.5);
    await cluster.speed(1);
    const events = cluster.events();
    const old = await cluster.leader();
    await old.kill();
    await cluster.waitForLeader({ not: old });
    await cluster.reset();
    console.log((await events.next()).value.at);
    await events.return();
    await cluster.close();
  })();`;

for (const [when, setUp] of Object.entries({ before: fake + load, after: load + fake })) {
  test(`a cluster keeps real time if Sinon fakes the clocks ${when} the library is loaded`, async (t) => {
    const args = ['-e', setUp + useClocks, temporaryFolder(t)];
    const options = { cwd: root, signal: t.signal };
    const { stdout } = await promisify(execFile)(process.execPath, args, options);
    const [code, at = ''] = stdout.split('\n');
    assert.equal(code, 'LETO_DATA_LOCKED');
    assert.ok(Math.abs(Date.parse(at) - Date.now()) < dayMs, at);
  });
}
