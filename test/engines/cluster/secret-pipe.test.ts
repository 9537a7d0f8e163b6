import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import {
  connectToPipe,
  listenOnPipe,
  newPipeName,
} from '../../../src/node/platform/secret-pipe.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';

/** Returns a named pipe on Windows, and a Unix socket on other systems. */
function pipeFor(t: TestContext): string {
  return isWindows ? newPipeName() : join(temporaryFolder(t), 'pipe');
}

async function startEcho(t: TestContext, path = join(temporaryFolder(t), 'control.sock')) {
  const pipe = pipeFor(t);
  const accepted: Socket[] = [];
  const stop = await listenOnPipe(endWithTest(t, createServer()), { path, pipe }, (socket) => {
    accepted.push(endWithTest(t, socket).pipe(socket));
  });
  atEnd(t, () => stop?.());
  return { path, pipe, stop, accepted };
}

test('a client that authenticates with the secret file can exchange data over the named pipe', async (t) => {
  const { path } = await startEcho(t);
  const client = endWithTest(t, await connectToPipe(path));
  client.write('hello');
  assert.equal(String(await once(client, 'data')), 'hello');
});

test('the named pipe server disconnects a client that sends a wrong secret', async (t) => {
  const { pipe, accepted } = await startEcho(t);
  for (const guess of ['0'.repeat(64), 'short']) {
    const client = endWithTest(t, connect(pipe)).on('error', () => {});
    await new Promise((resolve) => client.end(guess).resume().once('close', resolve));
  }
  assert.deepEqual(accepted, []);
});

test("a named pipe server's secret file is not overwritten by a second server, and is deleted on shutdown", async (t) => {
  const { path, stop } = await startEcho(t);
  const text = readFileSync(path, 'utf8');
  assert.equal((await startEcho(t, path)).stop, null);
  assert.equal(readFileSync(path, 'utf8'), text);
  stop?.();
  assert.equal(existsSync(path), false);
});
