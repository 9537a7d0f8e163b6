/** Runs `leto-cluster` as a process, and tests its subcommands, its exit codes and its one-line error messages. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { connectTo } from '../../helpers/load.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

const program = Program.create(fileScope());

test('a background cluster can be controlled with up, status, kill, restart, events, ps and down', async () => {
  const port = await reservePorts(3);
  const up = await program.run('up', '-d', '--port', String(port), '--json', ...steadyFlags);
  assert.equal(up.code, 0, up.stderr);
  const started = JSON.parse(up.stdout) as Status;
  assert.equal(started.ready, true);
  assert.deepEqual(
    started.nodes.map(({ id, respPort }) => [id, respPort]),
    [
      ['n1', port],
      ['n2', port + 1],
      ['n3', port + 2],
    ],
  );
  const table = await program.run('status');
  assert.match(table.stdout, new RegExp(`n3 +running .*127\\.0\\.0\\.1:${port + 2}`));

  assert.equal((await program.run('kill', 'leader')).code, 0);
  const afterKill = JSON.parse((await program.run('status', '--json')).stdout) as Status;
  const dead = afterKill.nodes.find(({ state }) => state === 'dead')?.id ?? '';
  assert.equal((await program.run('kill', dead)).code, 1);
  assert.equal((await program.run('restart', dead)).code, 0);

  const events = (await program.run('events', '--json')).stdout.trim().split('\n');
  const names = events.map((line) => JSON.parse(line).event as string);
  assert.ok(names.indexOf('ready') < names.indexOf('killed'));
  assert.ok(names.indexOf('killed') < names.indexOf('restarted'));

  const [line] = JSON.parse((await program.run('ps', '--json')).stdout);
  assert.equal(line.name, 'default');
  assert.equal(line.state, 'running');

  assert.equal((await program.run('down')).code, 0);
  assert.equal((await program.run('status')).code, 3);
  assert.equal(existsSync(started.nodes[0]?.dataDir ?? ''), false);
  assert.equal((await program.run('down')).code, 0);
});

test("`leto-cluster down` keeps a cluster's data, and `leto-cluster destroy` deletes it", async (t) => {
  const dataDir = join(program.home, 'data');
  const port = String(await reservePorts(3));
  const flags = ['-n', '1', '--name', 'keep', '--port', port, '--data-dir', dataDir];
  const up = () => program.run('up', '-d', ...flags);
  assert.equal((await up()).code, 0);
  const client = connectTo(t, Number(port));
  await client.connect();
  client.disconnect();
  assert.equal((await program.run('down', '--name', 'keep')).code, 0);
  assert.ok(existsSync(join(dataDir, 'n1')));
  assert.match((await program.run('ps')).stdout, /keep +stopped/);
  assert.equal((await up()).code, 0);
  assert.equal((await program.run('--name', 'keep', 'destroy')).code, 0);
  assert.ok(!existsSync(dataDir));
  assert.equal((await program.run('destroy', '--name', 'keep')).code, 0);
  assert.doesNotMatch((await program.run('ps')).stdout, /keep/);
});

test('`leto-cluster up --json` prints one line per event, writes a status file when ready, and exits cleanly on SIGTERM', async () => {
  const readyFile = join(program.home, 'ready.json');
  const port = String(await reservePorts(3));
  const child = program.start(
    'up',
    '--name',
    'front',
    '--port',
    port,
    '--json',
    '--ready-file',
    readyFile,
    ...steadyFlags,
  );
  let stdout = '';
  child.stdout?.on('data', (chunk) => {
    stdout += chunk;
  });
  await fileAppears(readyFile);
  const status = JSON.parse(await readFile(readyFile, 'utf8')) as Status;
  assert.equal(status.ready, true);
  child.kill('SIGTERM');
  const code = await program.ended(child);
  assert.equal(code, 0);
  const events = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  assert.ok(events.some(({ event, node }) => event === 'ready' && node === null));
  assert.equal(events.at(-1).event, 'stopped');
  for (const event of events) assert.match(event.at, /^\d{4}-\d\d-\d\dT[\d:.]+Z$/);
  assert.ok(!existsSync(readyFile));
  assert.ok(!existsSync(status.nodes[0]?.dataDir ?? ''));
});

test('a second cluster of the same name is refused, and the first keeps running', async () => {
  assert.equal((await program.run('up', '-d', '-n', '1', '--name', 'twin', '--port', '0')).code, 0);
  const other = String(await reservePorts(3));
  for (const flags of [['-d'], ['--headless']]) {
    const second = await program.run('up', ...flags, '--name', 'twin', '--port', other);
    assert.equal(second.code, 1);
    assert.match(second.stderr, /^leto-cluster: a cluster named twin is already running; .*\n$/);
  }
  assert.equal((await program.run('status', '--name', 'twin')).code, 0);
  assert.equal((await program.run('down', '--all')).code, 0);
  assert.equal((await program.run('status', '--name', 'twin')).code, 3);
});

test('`leto-cluster up` fails with a one-line error when a port is in use, and leaves no files behind', async (t) => {
  const port = await reservePorts(3);
  await holdPort(t, port + 1);
  for (const flags of [['-d'], ['--headless']]) {
    const { code, stderr } = await program.run(
      'up',
      ...flags,
      '--name',
      'taken',
      '--port',
      String(port),
    );
    assert.equal(code, 1);
    const line = `leto-cluster: port ${port + 1} is in use by another program; choose another --port\n`;
    assert.equal(stderr, line);
  }
  assert.ok(!existsSync(join(program.home, 'home', 'taken')));
});

test('`leto-cluster up` fails with a one-line error when the data folder cannot be written', async () => {
  const file = join(program.home, 'file');
  await writeFile(file, '');
  const { code, stderr } = await program.run('up', '--headless', '--data-dir', join(file, 'x'));
  assert.equal(code, 1);
  assert.match(
    stderr,
    /^leto-cluster: can't write to .*file.x \(ENOTDIR\); choose another --data-dir\n$/,
  );
});

test('stopping all clusters leaves no files in the LETO_CLUSTER_HOME folder', async () => {
  await program.run('down', '--all');
  const home = join(program.home, 'home');
  assert.deepEqual(existsSync(home) ? await readdir(home) : [], []);
});
