/** `leto-cluster up` killed with SIGKILL, and started again. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { connectTo, shortPause } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

const program = Program.create(fileScope());

test('kill -9 of the whole program during writes loses no acknowledged write', async (t) => {
  const port = await reservePorts(3);
  const flags = ['--port', String(port), '--data-dir', join(program.home, 'data'), ...steadyFlags];
  const { child, status } = await startReady('kept', ...flags);
  const leader = status.nodes.find(({ id }) => id === status.leader);
  const acknowledged: string[] = [];
  const writing = writeUntilGone(t, leader?.respPort ?? 0, acknowledged);
  while (acknowledged.length < 500) await shortPause();
  child.kill('SIGKILL');
  await program.ended(child);
  await writing;

  const up = await program.run('up', '-d', ...flags);
  assert.equal(up.code, 0, up.stderr);
  for (const at of [0, 1, 2]) {
    const client = connectTo(t, port + at);
    await client.connect();
    const values = await client.mget(acknowledged);
    assert.deepEqual(values, acknowledged);
    client.disconnect();
  }
  assert.equal((await program.run('destroy')).code, 0);
});

test('starting a cluster deletes the data left behind by a temporary cluster that was killed with SIGKILL', async () => {
  const port = String(await reservePorts(3));
  const { child, status } = await startReady('temporary', '-n', '1', '--port', port);
  // Checked before the kill, because afterwards a cluster of any other test may delete the folder.
  const oldFolder = dirname(status.nodes[0]?.dataDir ?? '');
  assert.ok(existsSync(join(oldFolder, 'cluster.json')));
  child.kill('SIGKILL');
  await program.ended(child);
  const up = await program.run('up', '-d', '-n', '1', '--port', port, '--json');
  assert.equal(up.code, 0, up.stderr);
  const again = JSON.parse(up.stdout) as Status;
  assert.notEqual(again.nodes[0]?.dataDir, status.nodes[0]?.dataDir);
  assert.ok(!existsSync(oldFolder), `${oldFolder} is left behind`);
  await program.run('down');
});

/**
 * Starts a cluster in the foreground. Each call needs a different `fileName`, because a killed
 * program leaves its ready-file behind.
 */
async function startReady(fileName: string, ...flags: string[]) {
  const readyFile = join(program.home, `${fileName}.json`);
  const child = program.start('up', '--headless', '--ready-file', readyFile, ...flags);
  await fileAppears(readyFile);
  return { child, status: JSON.parse(await readFile(readyFile, 'utf8')) as Status };
}

async function writeUntilGone(t: TestContext, port: number, acknowledged: string[]): Promise<void> {
  const client = connectTo(t, port);
  try {
    await client.connect();
    for (let at = 0; ; at += 1) {
      await client.set(`key:${at}`, `key:${at}`);
      acknowledged.push(`key:${at}`);
    }
  } catch {
    client.disconnect();
  }
}
