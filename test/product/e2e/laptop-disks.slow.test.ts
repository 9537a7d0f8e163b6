/**
 * Tests the programs under typical laptop conditions: a missing LevelDB binary, stray OS files, a
 * low open-file limit, and output to devices.
 */

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Status } from '../../../src/core/control/index.ts';
import { checkHomeVersion } from '../../../src/engines/cluster/socket/home.ts';
import { renamePath } from '../../../src/node/platform/index.ts';
import { ReadyFile } from '../../../src/programs/cli/cluster/up/ready-file.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { openClient } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

const fileOf = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const letoFile = fileOf('bin/leto.js');
/**
 * The time limit for one command. It is shorter than the programs' own timeouts, so a command that fails only by timing
 * out fails the test.
 */
const runMsMax = 25_000;

function run(program: Program, words: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const [command = '', ...args] = words;
  const options = { cwd: program.home, env: { ...program.env, ...env }, timeout: runMsMax };
  return spawnSync(command, args, { ...options, encoding: 'utf8' });
}

async function succeed(program: Program, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await program.run(...args);
  assert.equal(code, 0, stderr);
  return stdout;
}

/** Leaves a stopped cluster with its data in `old`, and its backup in `state.leto`. */
async function leaveData(program: Program): Promise<void> {
  await succeed(program, 'up', '-d', '--port', '0', '--data-dir', join(program.home, 'old'));
  await succeed(program, 'backup', join(program.home, 'state.leto'));
  await succeed(program, 'down');
}

test('without a LevelDB binary, every command that needs it fails with a one-line error', async (t) => {
  const program = Program.create(t);
  await leaveData(program);
  const port = await reservePorts(2);
  const node = ['-id', 'n1', '-listen', `127.0.0.1:${port}`, '-raftbind', `127.0.0.1:${port + 1}`];
  const start = `require(process.argv[1]).startCluster().catch((error) => {
    console.error(error.code, error.message); process.exitCode = 1; })`;
  for (const words of [
    [programFile, 'up', '--port', '0'],
    [programFile, 'up', '-d', '--port', '0', '--data-dir', 'old'],
    [programFile, 'restore', 'state.leto', '--data-dir', 'new'],
    [letoFile, ...node, '-raftdir', 'new'],
    [letoFile, ...node, '-raftdir', 'new', '-join', `127.0.0.1:${await reservePorts(1)}`],
    [letoFile, ...node, '-raftdir', 'new', '-restore', 'state.leto'],
    [letoFile, '-id', 'n1', '-raftdir', 'old/n1', '-verify'],
    [letoFile, '-raftdir', 'old/n1', '-backup', 'new'],
    ['-e', start, fileOf('dist/app/library/index.cjs')],
  ]) {
    // classic-level looks for its binaries in this folder, which has none.
    const env = { CLASSIC_LEVEL_PREBUILD: program.home };
    const { status, stderr } = run(program, [process.execPath, ...words], env);
    assert.equal(status, 1, `${words}: ${stderr}`);
    assert.match(stderr, /^.*LevelDB.* has no prebuilt binary .*npm rebuild classic-level.*\n$/);
    assert.doesNotMatch(stderr, /damaged/);
    assert.ok(!existsSync(join(program.home, 'new')), `${words}`);
  }
});

function addClutter(folder: string): string {
  mkdirSync(join(folder, 'lost+found'), { recursive: true });
  for (const name of ['.DS_Store', '._cluster.json', 'Thumbs.db', 'desktop.ini'])
    writeFileSync(join(folder, name), 'clutter');
  return folder;
}

test('stray OS files such as .DS_Store in a data folder do not disturb up, restore or destroy', async (t) => {
  const program = Program.create(t);
  const home = addClutter(join(program.home, 'home'));
  const old = addClutter(join(program.home, 'old'));
  await leaveData(program);
  const restored = addClutter(join(program.home, 'restored'));
  await succeed(program, 'restore', join(program.home, 'state.leto'), '--data-dir', restored);
  assert.doesNotMatch(await succeed(program, 'ps'), /lost\+found/);
  addClutter(join(old, 'n1'));
  await succeed(program, 'destroy');
  assert.deepEqual([old, home].filter(existsSync), []);
});

function upWithLimit(program: Program, limit: number, ...args: string[]) {
  const shell = ['sh', '-c', `ulimit -n ${limit} && exec "$0" "$@"`];
  return run(program, [
    ...shell,
    process.execPath,
    programFile,
    'up',
    '-d',
    '--port',
    '0',
    ...args,
  ]);
}

test('clusters of 3, 5 and 9 nodes serve clients under a limit of 256 open files', async (t) => {
  const program = Program.create(t);
  for (const nodes of ['3', '5', '9']) {
    const { status, stdout, stderr } = upWithLimit(program, 256, '-n', nodes, '--json');
    assert.equal(status, 0, stderr);
    const cluster: Status = JSON.parse(stdout);
    const client = endWithTest(t, openClient(cluster.nodes[0]?.respPort ?? 0));
    await client.connect();
    assert.equal(await client.ping(), 'PONG');
    client.disconnect();
    await succeed(program, 'down');
  }
});

test('up fails with a one-line ulimit hint if the open-file limit is too low to serve clients', async (t) => {
  const program = Program.create(t);
  await leaveData(program);
  for (const [limit, ...args] of [
    [40],
    [80],
    [60, '--data-dir', 'old'],
    [256, '-n', '9', '--transport', 'tcp'],
  ] as const) {
    const { status, stderr } = upWithLimit(program, limit, ...args);
    assert.equal(status, 1);
    assert.match(stderr, new RegExp(`^.* may open only ${limit} files; .*ulimit -n 4096.*\n$`));
  }
});

test('leto fails with a one-line ulimit hint if the open-file limit is too low', async (t) => {
  const words = ['sh', '-c', 'ulimit -n 40 && exec "$0" "$@"', process.execPath, letoFile];
  const port = await reservePorts(2);
  const node = ['-id', 'n1', '-listen', `127.0.0.1:${port}`, '-raftbind', `127.0.0.1:${port + 1}`];
  const { status, stderr } = run(Program.create(t), [...words, ...node]);
  assert.equal(status, 1);
  assert.match(stderr, /^leto: cannot start 1 node: .*ulimit -n 4096.*\n$/);
});

test('the cluster can announce readiness through a named pipe (--ready-file) without replacing or deleting the pipe', async (t) => {
  const folder = temporaryFolder(t);
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const file = new ReadyFile(pipe);
  const [text] = await Promise.all([readFile(pipe, 'utf8'), file.write({} as Status)]);
  file.end(true);
  assert.equal(text, '{}\n');
  assert.ok(statSync(pipe).isFIFO());
  assert.throws(() => new ReadyFile(folder), /it is a folder/);
  assert.deepEqual(readdirSync(folder), ['pipe']);
});

test('an output file can be /dev/stdout, but backup refuses to write to a named pipe', async (t) => {
  const program = Program.create(t);
  const url = new URL('../../../src/programs/cli/shell/output-file.ts', import.meta.url);
  const write = `import('${url}').then(async ({ OutputFile }) => {
    console.log('before');
    await (await OutputFile.open('/dev/stdout', '--report')).write('report'); })`;
  assert.equal(run(program, [process.execPath, '-e', write]).stdout, 'before\nreport');
  await succeed(program, 'up', '-d', '--port', '0');
  const pipe = join(program.home, 'pipe');
  execFileSync('mkfifo', [pipe]);
  assert.match((await program.run('backup', pipe, '--force')).stderr, /is a device or a pipe/);
  assert.ok(statSync(pipe).isFIFO());
});

test('a file rename that keeps failing with EPERM is retried 10 times before the error is thrown', async (t) => {
  const failing = failCalls(t, { call: 'renameSync', code: 'EPERM', path: /^from$/ });
  await assert.rejects(renamePath('from', 'to'), { code: 'EPERM' });
  assert.equal(failing.count, 11);
});

test('EBUSY while reading a metadata file (home.json) is reported as an access error, not as corruption', async (t) => {
  failCalls(t, { call: 'readFile', code: 'EBUSY', path: /home\.json$/ });
  await assert.rejects(checkHomeVersion('held'), {
    code: 'LETO_DATA_UNWRITABLE',
    message: /EBUSY/,
  });
});
