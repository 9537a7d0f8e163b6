/** How the subcommands handle a control socket that cannot be used. */

import assert from 'node:assert/strict';
import { existsSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Program } from '../../helpers/program.ts';
import { atEnd } from '../../helpers/resources.ts';

const up = ['up', '-d', '-n', '1', '--port', '0'];

test("if a cluster's control socket is unreachable, commands such as `destroy` fail and leave its data in place", async (t) => {
  const program = Program.create(t);
  const dataDir = join(program.home, 'data');
  await program.run(...up, '--data-dir', dataDir);
  await program.run(...up, '--name', 'other');
  // Make the socket unreachable with a symlink to itself, because permissions would not stop a test that runs as root.
  const socket = join(program.home, 'home/default/control.sock');
  renameSync(socket, `${socket}.real`);
  atEnd(t, () => renameSync(`${socket}.real`, socket));
  symlinkSync(socket, socket);

  const listed = JSON.parse((await program.run('ps', '--json')).stdout);
  const states = listed.map(({ state }: { state: string }) => state);
  assert.deepEqual(states, ['unreachable', 'running']);
  for (const words of [['status'], up, ['down'], ['destroy'], ['down', '--all']]) {
    const { code, stdout, stderr } = await program.run(...words);
    assert.match(stderr, /^leto-cluster: cluster default may be running, but .*ELOOP.*\n$/);
    assert.deepEqual([code, stdout], [1, words.includes('--all') ? 'stopped other\n' : '']);
  }
  assert.ok(existsSync(join(dataDir, 'n1')));
});

test('up rejects a LETO_CLUSTER_HOME that is too long for a socket path, and creates no folder', async (t) => {
  const program = Program.create(t);
  const home = join(program.home, 'h'.repeat(100));
  const { env } = program;
  t.mock.getter(program, 'env', () => ({ ...env, LETO_CLUSTER_HOME: home }));
  const { code, stderr } = await program.run(...up);
  assert.match(stderr, /too long for a socket; set LETO_CLUSTER_HOME/);
  assert.deepEqual([code, existsSync(home)], [2, false]);
});
