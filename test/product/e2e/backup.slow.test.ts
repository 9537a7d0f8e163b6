/** Backups of running and of stopped nodes, and new clusters restored from them. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { LetoNodes, LetoProcess, until } from '../../helpers/leto.ts';
import { connectTo, missingOn, WriteLoad } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

test('a backup taken under load restores all earlier acknowledged writes after every node is lost', async (t) => {
  const { nodes, first, second, third } = await LetoNodes.three(t);
  const load = new WriteLoad(async () => nodes.respPort(await nodes.leader(1)), 4);
  await load.acknowledged(300);
  const acknowledged = new Map(load.tally.acknowledged);
  const file = join(nodes.folder, 'backup');
  const backup = nodes.run(4, '-backup', file, '-join', `:${nodes.respPort(2)}`);
  assert.equal(await backup.ended(), 0, backup.log);
  assert.match(backup.stdout, /^wrote \S+: the state at index \d+ of term \d+, \d+ bytes\n$/);
  await load.acknowledged(1);
  await load.stop();
  await Promise.all([first, second, third].map((node) => node.end('SIGKILL')));
  for (const id of ['id1', 'id2', 'id3'])
    await rm(join(nodes.folder, id), { recursive: true, force: true });

  const restored = nodes.run(1, '-restore', file);
  await nodes.leader(1);
  assert.match(restored.stdout, /^restored \d{3,} keys from /);
  const other = await nodes.join(2, 1);
  const last = await nodes.join(3, 2);
  await nodes.ready(1, 2, 3);
  assert.deepEqual(await missingOn(nodes.respPort(3), { ...load.tally, acknowledged }), []);

  const again = nodes.run(4, '-raftdir', join(nodes.folder, 'id1'), '-restore', file);
  assert.equal(await again.ended(), 1);
  assert.match(again.log, /^leto: \S+ holds data already, and a restore replaces none; /);
  await last.end('SIGTERM');
  const offline = nodes.run(3, '-backup', join(nodes.folder, 'offline'));
  assert.equal(await offline.ended(), 0, offline.log);

  await Promise.all([restored, other].map((node) => node.end('SIGKILL')));
  for (const number of [1, 2, 3]) {
    const data = nodes.runStatic(number, '-restore', join(nodes.folder, 'offline'), '-verify');
    assert.equal(await data.ended(), 0, data.log);
    assert.match(data.stdout, /^restored .*\n[123] of cluster static-\w+-\d+, /);
  }
  for (const number of [1, 2, 3]) nodes.runStatic(number);
  const [key = '', value = ''] = [...acknowledged][0] ?? [];
  await nodes.httpAnswers(3, [200, value], `/db/${key}`);
});

test('leto-cluster restores the backup of a one-node cluster into a three-node cluster', async (t) => {
  const program = await Program.create(t);
  const port = await reservePorts(4);
  const file = join(program.home, 'backup');
  const up = ['up', '-d', '--port', `${port}`, ...steadyFlags];
  assert.equal((await program.run(...up, '-n', '1')).code, 0);
  const client = connectTo(t, port);
  await client.connect();
  await client.set('a', '1');
  assert.equal((await program.run('backup', file)).code, 0);
  const refused = await program.run('backup', file);
  assert.match(refused.stderr, /exists already/);
  assert.equal((await program.run('backup', file, '--force')).code, 0);
  await program.run('down');

  const data = ['--data-dir', join(program.home, 'data')];
  const restored = await program.run('restore', file, ...data);
  assert.match(restored.stdout, /^restored 1 key from /);
  assert.match((await program.run('restore', file, ...data)).stderr, /holds a cluster already/);
  assert.equal((await program.run(...up, ...data)).code, 0);
  for (const at of [0, 1, 2]) {
    const reader = connectTo(t, port + at);
    await reader.connect();
    assert.equal(await reader.get('a'), '1');
  }
  await program.run('kill', 'n3');
  const ofDead = await program.run('backup', file, '--force', '--node', 'n3');
  assert.match(ofDead.stderr, /n3 is not running/);
});

test('a backup interrupted by SIGINT exits with code 130 and leaves no partial file', async (t) => {
  const silentMember = endWithTest(t, createServer()).listen(0, '127.0.0.1');
  await once(silentMember, 'listening');
  const { port } = silentMember.address() as AddressInfo;
  const folder = temporaryFolder(t);
  const args = ['-backup', join(folder, 'monday.leto'), '-join', `:${port}`];
  const backup = new LetoProcess(t, args);
  await until(() => readdirSync(folder).length === 1);
  assert.equal(await backup.end('SIGINT'), 130);
  assert.deepEqual(readdirSync(folder), []);
});
