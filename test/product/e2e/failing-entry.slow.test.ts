/**
 * Follows the recovery steps in docs/operating/backups.md after an injected bug makes one log entry
 * crash every node.
 */

import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { LetoProcess, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program } from '../../helpers/program.ts';
import { steadyFlags } from '../../helpers/timing.ts';

/**
 * A bug to inject: a node throws when a Lua script calls the command `secret-word`. The error message quotes that
 * value, as V8's often do, so the test can check that it is not leaked.
 */
const plantedBug = `
const { toLowerCase } = String.prototype;
String.prototype.toLowerCase = function planted() {
  if (String(this) === 'secret-word') throw new RangeError('Invalid value: secret-word');
  return toLowerCase.call(this);
};`;

test('if a log entry crashes a node, `leto -backup -before-index` recovers the data written before that entry', async (t) => {
  const program = Program.create(t);
  const [preload, data, file, rescued] = ['bug.cjs', 'data', 'backup', 'rescued'].map((name) =>
    join(program.home, name),
  ) as [string, string, string, string];
  writeFileSync(preload, plantedBug);
  process.env.LETO_THREAD_OPTIONS = `--require ${JSON.stringify(preload)}`;
  // Inject the bug into the main thread too, because an offline backup applies the log there.
  const { NODE_OPTIONS: options = '' } = process.env;
  process.env.NODE_OPTIONS = `${options} ${process.env.LETO_THREAD_OPTIONS}`;
  t.after(() => Object.assign(process.env, { NODE_OPTIONS: options, LETO_THREAD_OPTIONS: '' }));
  const port = await reservePorts(4);
  const up = (folder: string, ...flags: string[]) =>
    program.run('up', '-d', '-p', `${port}`, '--data-dir', folder, ...steadyFlags, ...flags);
  const { leader } = JSON.parse((await up(data, '--json')).stdout);
  const client = connectTo(t, port + Number(leader.slice(1)) - 1);
  await client.connect();
  await client.set('kept', 'yes');
  await client
    .eval("redis.call('set', 'half', 1) redis.call(ARGV[1])", 0, 'secret-word')
    .catch(() => {});

  const failure =
    /cannot apply the log entry at index (\d+) \(EVAL\): RangeError in String\.planted\. .* -before-index \1"/;
  let dead: { id: string; error: string | null } | undefined;
  await until(async () => {
    const { nodes } = JSON.parse((await program.run('status', '--json')).stdout);
    dead = nodes.find(({ error }: { error: string | null }) => error);
    return dead !== undefined;
  });
  const { id = '', error } = dead ?? {};
  const [, index = ''] = failure.exec(error ?? '') ?? assert.fail(`${error}`);
  assert.doesNotMatch(`${error}`, /secret-word/);
  await program.run('down');

  const leto = (...args: string[]) =>
    new LetoProcess(t, ['-id', id, '-raftdir', join(data, id), ...args]);
  for (const flags of [['-verify'], ['-backup', file]]) {
    const run = leto(...flags);
    assert.equal(await run.ended(), 1);
    assert.equal(run.log, `leto: ${error}\n`);
  }
  assert.equal(existsSync(file), false);
  const backup = leto('-backup', file, '-before-index', index);
  assert.equal(await backup.ended(), 0, backup.log);
  assert.match(backup.stdout, new RegExp(`the state at index ${Number(index) - 1} of`));

  assert.match(
    (await program.run('restore', file, '--data-dir', rescued)).stdout,
    /^restored 1 key /,
  );
  assert.equal((await up(rescued)).code, 0);
  const reader = connectTo(t, port);
  await reader.connect();
  assert.deepEqual(await reader.mget('kept', 'half'), ['yes', null]);
});

test('with NODE_DEBUG=leto, a node that crashes prints its stack', async (t) => {
  const program = Program.create(t);
  const preload = join(program.home, 'bug.cjs');
  writeFileSync(preload, plantedBug);
  setVariable(t, 'LETO_THREAD_OPTIONS', `--require ${JSON.stringify(preload)}`);
  setVariable(t, 'NODE_DEBUG', 'leto');
  const ready = join(program.home, 'ready');
  const up = program.start('up', '-n', '1', '-p', '0', '--ready-file', ready);
  let stderr = '';
  up.stderr?.on('data', (chunk) => {
    stderr += chunk;
  });
  await fileAppears(ready);
  await program.run('send', 'n1', 'eval', 'redis.call(ARGV[1])', '0', 'secret-word');
  await until(() => /n1 crashed: .*\n +at /.test(stderr));
  up.kill('SIGTERM');
  await program.ended(up);
});
