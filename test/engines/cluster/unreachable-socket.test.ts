/**
 * Tests that a cluster counts as stopped only if its control socket is missing or refuses
 * connections.
 */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { dirname } from 'node:path';
import { type TestContext, test } from 'node:test';
import {
  ControlClient,
  ControlServer,
  knownClusterNames,
} from '../../../src/engines/cluster/index.ts';
import { socketPath } from '../../../src/engines/cluster/socket/home.ts';
import { connectToPipe } from '../../../src/node/platform/secret-pipe.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';

/**
 * Returns the path of a socket in a new home folder. Connections to it fail with each of `codes` in
 * turn, and then keep failing with the last.
 */
function failingSocket(t: TestContext, ...codes: string[]): string {
  const before = process.env.LETO_CLUSTER_HOME;
  process.env.LETO_CLUSTER_HOME = temporaryFolder(t);
  const mocked = t.mock.method(net, 'connect', () => {
    const code = codes.length > 1 ? codes.shift() : codes[0];
    return new net.Socket().destroy(Object.assign(new Error(code), { code, syscall: 'connect' }));
  });
  syncBuiltinESMExports();
  atEnd(t, () => {
    mocked.mock.restore();
    syncBuiltinESMExports();
    if (before === undefined) delete process.env.LETO_CLUSTER_HOME;
    else process.env.LETO_CLUSTER_HOME = before;
  });
  const path = socketPath('demo');
  mkdirSync(dirname(path));
  // On Windows the control socket's path is a regular file that holds a secret and the name of a pipe, so create one.
  writeFileSync(path, `${'0'.repeat(64)}pipe`);
  return path;
}

for (const [code, advice] of Object.entries({
  EACCES: 'as the user or administrator who started it',
  EPERM: 'as the user or administrator who started it',
  EAGAIN: 'try again',
  EMFILE: 'try again',
})) {
  test(`a cluster counts as unreachable, and its name stays reserved, if connecting to its control socket fails with ${code}`, async (t) => {
    const path = failingSocket(t, code);
    const error = { code: 'LETO_CLUSTER_UNREACHABLE', message: new RegExp(`${code}.*${advice}`) };
    await assert.rejects(endWithTest(t, ControlClient.connect('demo')), error);
    await assert.rejects(
      ControlServer.claim('demo', () => {}),
      error,
    );
    assert.ok(existsSync(path));
  });
}

for (const codes of [['ENOENT'], ['ECONNREFUSED'], ['ECONNRESET', 'ENOENT']]) {
  test(`a cluster counts as stopped, and its name can be reused, if connecting to its control socket fails with ${codes.join(' and then ')}`, async (t) => {
    const path = failingSocket(t, ...codes);
    await assert.rejects(endWithTest(t, ControlClient.connect('demo')), {
      code: 'LETO_NO_SUCH_CLUSTER',
    });
    await (await ControlServer.claim('demo', () => {})).release(true);
    assert.deepEqual(readdirSync(dirname(path)), []);
  });
}

test('connectToPipe rejects with EPERM when the pipe denies access', async (t) => {
  await assert.rejects(connectToPipe(failingSocket(t, 'EPERM')), { code: 'EPERM' });
});

test('listing the clusters fails if LETO_CLUSTER_HOME is unreadable, instead of returning an empty list', async (t) => {
  process.env.LETO_CLUSTER_HOME = `${failingSocket(t, 'EACCES')}-hidden`;
  assert.deepEqual(await knownClusterNames(), []);
  failCalls(t, { call: 'readdir', code: 'EACCES', path: /-hidden$/ });
  await assert.rejects(knownClusterNames(), /can't read .*EACCES/);
});
