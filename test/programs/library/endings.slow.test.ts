/** However a program ends, its clusters must leave nothing behind. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';

const program = fileURLToPath(new URL('./program.ts', import.meta.url));
const folder = temporaryFolder(fileScope());

/** Where the programs put their clusters. */
const clusters = join(folder, 'clusters');
mkdirSync(clusters);

function start(t: TestContext, end: string) {
  const env = { ...process.env, TMPDIR: clusters, NODE_TEST_CONTEXT: undefined };
  return endWithTest(t, spawn(process.execPath, [program, end], { cwd: folder, env }));
}

async function run(t: TestContext, end: string) {
  const child = start(t, end);
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { code, stdout, stderr };
}

test('a test that fails without closing its cluster still exits, and leaves no data behind', async (t) => {
  const { code, stdout } = await run(t, 'fails');
  assert.equal(code, 1);
  assert.match(stdout, /as planned/);
  assert.deepEqual(readdirSync(clusters), []);
});

test('a program that never closes its cluster still exits, and a warning names the line that started the cluster', async (t) => {
  const { code, stderr } = await run(t, 'forgets');
  assert.equal(code, 0);
  assert.match(stderr, /^leto-cluster: the cluster started at \S+program\.ts:\d+:\d+ .*\n$/);
  assert.deepEqual(readdirSync(clusters), []);
});

test('a program that neither awaits a fault that misses nor closes its cluster fails when it exits', async (t) => {
  const { code, stderr } = await run(t, 'misses its fault');
  assert.equal(code, 1);
  assert.match(stderr, /loseNextReply\(\) at \S+program\.ts:\d+:\d+ lost no reply/);
});

test('a client whose handshake was interrupted does not keep the process alive', async (t) => {
  const { code, stdout } = await run(t, 'reconnects');
  assert.deepEqual({ code, stdout }, { code: 0, stdout: 'OK' });
});

test('a listener for cluster events keeps the process alive until the listener is removed or the cluster closes', async (t) => {
  const listening = await run(t, 'listens');
  assert.deepEqual([listening.code, listening.stdout], [0, 'killed']);
  assert.deepEqual(await run(t, 'closes while it listens'), { code: 0, stdout: '', stderr: '' });
});

test('an error thrown by a listener becomes an uncaught exception, and the cluster keeps working', async (t) => {
  const { code, stdout } = await run(t, 'has a listener that throws');
  assert.deepEqual({ code, stdout }, { code: 0, stdout: 'as planned' });
});

test('if a signal kills a program with an open cluster, the next program that starts a cluster deletes the leftover data', async (t) => {
  const signals = ['SIGINT', 'SIGTERM', 'SIGKILL'] as const;
  const ends = signals.map(async (signal) => {
    const child = start(t, 'waits');
    await once(child.stdout, 'data');
    child.kill(signal);
    assert.deepEqual(await once(child, 'exit'), [null, signal]);
  });
  await Promise.all(ends);
  assert.ok(readdirSync(clusters).length > 0);
  const exiting = start(t, 'waits');
  await once(exiting.stdout, 'data');
  exiting.stdin.end('exit');
  assert.deepEqual(await once(exiting, 'exit'), [3, null]);
  assert.equal((await run(t, 'closes')).code, 0);
  assert.deepEqual(readdirSync(clusters), []);
});
