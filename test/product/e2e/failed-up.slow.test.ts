/** A failed command changes nothing: stopped clusters keep their names and folders. */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';

interface Line {
  readonly name: string;
  readonly state: string;
  readonly dataDir: string | null;
}

async function listed(program: Program): Promise<Line[]> {
  const { stdout } = await program.run('ps', '--json');
  return (JSON.parse(stdout) as Line[]).map(({ name, state, dataDir }) => ({
    name,
    state,
    dataDir,
  }));
}

/** These tests do not depend on the cluster size, and a single node starts fastest. */
const upAlone = ['up', '-d', '-n', '1', '--port', '0'];

/** Starts and stops a cluster. Returns the command-line runner that knows this cluster, and the cluster's data folder. */
async function withStopped(t: TestContext): Promise<[Program, string]> {
  const program = Program.create(t);
  const dataDir = join(program.home, 'data');
  const { code, stderr } = await program.run(...upAlone, '--data-dir', dataDir);
  assert.equal(code, 0, stderr);
  assert.equal((await program.run('down')).code, 0);
  return [program, dataDir];
}

/** Listens on the first of three free ports, and returns that port. */
async function takenPort(t: TestContext): Promise<string> {
  const port = await reservePorts(3);
  const server = endWithTest(t, createServer());
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  return String(port);
}

test('a stopped cluster can still be restarted after an `up` with the same cluster name fails', async (t) => {
  const [program, dataDir] = await withStopped(t);
  const stopped = [{ name: 'default', state: 'stopped', dataDir }];
  const recording = join(program.home, 'run.jsonl');
  writeFileSync(recording, 'mine');
  const port = await takenPort(t);
  for (const flags of [
    ['-d', '--port', port],
    ['--headless', '--port', port, '--data-dir', dataDir],
    ['-d', '--port', '0', '--record', recording],
    ['--headless', '--port', '0', '--record', recording, '--data-dir', dataDir],
    ['-d', '--port', '0', '--data-dir', dataDir, '-n', '5'],
    ['-d', '--port', '70000'],
    ['-d', '--port', '0', '--data-dir', '/proc/nowhere'],
  ]) {
    const { code, stderr } = await program.run('up', ...flags);
    assert.ok(code === 1 || code === 2, `${flags.join(' ')}: ${code} ${stderr}`);
    assert.match(stderr, /^leto-cluster: .*\n$/, 'one line');
    assert.deepEqual(await listed(program), stopped);
  }
  assert.equal(readFileSync(recording, 'utf8'), 'mine');
  const again = await program.run('up', '-d', '--port', '0', '--data-dir', dataDir);
  assert.equal(again.code, 0, again.stderr);
  assert.match((await program.run('destroy')).stdout, /destroyed default and its data/);
  assert.equal(existsSync(dataDir), false);
  assert.deepEqual(await listed(program), []);
});

test('a failed `up` removes a data folder that it created, and leaves an existing one empty', async (t) => {
  const program = Program.create(t);
  const port = await takenPort(t);
  const fresh = join(program.home, 'fresh');
  const empty = join(program.home, 'empty');
  mkdirSync(empty);
  for (const dataDir of [fresh, empty]) {
    const { code } = await program.run('up', '-d', '--port', port, '--data-dir', dataDir);
    assert.equal(code, 1);
  }
  assert.equal(existsSync(fresh), false);
  assert.deepEqual(readdirSync(empty), []);
  assert.equal(existsSync(join(program.home, 'home')), false);
});

test('a failed `up` does not overwrite or delete an existing file at the path given in --ready-file', async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'ready.json');
  writeFileSync(file, 'theirs');
  const port = await takenPort(t);
  const flags = ['--headless', '--port', port, '--ready-file', file];
  assert.equal((await program.run('up', ...flags)).code, 1);
  assert.equal(readFileSync(file, 'utf8'), 'theirs');
  assert.deepEqual(readdirSync(program.home), ['ready.json']);
});

test('`check`, `lesson` and `up` fail before doing any work if their output file cannot be written', async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'missing', 'file');
  for (const args of [
    ['check', '--seconds', '3600', '--history', file],
    ['lesson', 'election', '--auto', '--report', file],
    ['up', '--headless', '--port', '0', '--ready-file', file],
  ]) {
    const { code, stdout, stderr } = await program.run(...args);
    assert.deepEqual([code, stdout], [1, ''], args.join(' '));
    const flag = args.at(-2);
    assert.equal(stderr, `leto-cluster: can't write to ${file} (ENOENT); choose another ${flag}\n`);
  }
});

test('the linearizability check neither creates nor overwrites its history file when it finds no cluster to test', async (t) => {
  const program = Program.create(t);
  const [present, absent] = [join(program.home, 'present'), join(program.home, 'absent')];
  writeFileSync(present, 'mine');
  for (const file of [present, absent]) {
    const { code } = await program.run('check', '--attach', '--history', file);
    assert.equal(code, 3);
  }
  assert.equal(readFileSync(present, 'utf8'), 'mine');
  assert.equal(existsSync(absent), false);
});

test('`ps` still lists a stopped cluster after its name was reused for a temporary cluster', async (t) => {
  const [program, dataDir] = await withStopped(t);
  const stopped = [{ name: 'default', state: 'stopped', dataDir }];
  assert.equal((await program.run(...upAlone)).code, 0);
  assert.equal((await listed(program))[0]?.state, 'running');
  assert.equal((await program.run('destroy')).code, 0);
  assert.deepEqual(await listed(program), stopped);
  assert.equal((await program.run(...upAlone)).code, 0);
  assert.equal((await program.run('down')).code, 0);
  assert.deepEqual(await listed(program), stopped);
  assert.match((await program.run('destroy')).stdout, /destroyed default and its data/);
  assert.equal(existsSync(dataDir), false);
});

test('destroy refuses to delete a data folder that another running cluster uses', async (t) => {
  const [program, dataDir] = await withStopped(t);
  const other = ['--name', 'other'];
  const up = await program.run('up', '-d', '--port', '0', '--data-dir', dataDir, ...other);
  assert.equal(up.code, 0, up.stderr);
  const { code, stderr } = await program.run('destroy');
  assert.equal(code, 1);
  assert.match(stderr, /is in use by another process; stop that process/);
  assert.equal((await program.run('status', ...other)).code, 0);
  assert.equal((await program.run('destroy', ...other)).code, 0);
  assert.equal(existsSync(dataDir), false);
});

test('`up` fails with a one-line error if LETO_CLUSTER_HOME is not a folder, but `ps`, `down` and `destroy` still succeed', async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'home');
  writeFileSync(file, 'a file');
  for (const kind of ['-d', '--headless']) {
    const { code, stderr } = await program.run('up', kind, '--port', '0');
    assert.equal(code, 1);
    assert.match(
      stderr,
      /^leto-cluster: can't write to .*; set LETO_CLUSTER_HOME to another folder\n$/,
    );
  }
  for (const verb of [['ps'], ['down'], ['down', '--all'], ['destroy']]) {
    const { code, stderr } = await program.run(...verb);
    assert.deepEqual([code, stderr], [0, ''], verb.join(' '));
  }
  assert.equal((await program.run('status')).code, 3);
  rmSync(file);
});
