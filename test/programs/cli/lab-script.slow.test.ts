/** The script that `lab init` writes, and the commands that the program suggests with and without it. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { ownCommand, withOwnCommand } from '../../../src/programs/cli/cluster/own-command.ts';
import { until } from '../../helpers/leto.ts';
import { fileAppears, Program, programFile } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

/** Writes a starter, and returns a way to run Node in the folder above it. */
async function starter(t: TestContext, ...flags: string[]) {
  const program = Program.create(t);
  const dir = join(program.home, 'raft');
  await program.run('lab', 'init', dir, ...flags);
  const start = (words: readonly string[], PATH = process.env.PATH) => {
    const options = { cwd: program.home, env: { ...program.env, PATH } };
    const child = endWithTest(t, spawn(process.execPath, words, options));
    const ends = [text(child.stdout), text(child.stderr), once(child, 'close')] as const;
    const ended = Promise.all(ends).then(([stdout, stderr, [code]]) => ({ stdout, stderr, code }));
    return { child, ended };
  };
  const run = (line: string, PATH?: string) =>
    start(['raft/lab.mjs', ...line.split(' ')], PATH).ended;
  return { dir, start, run };
}

test('the script passes on the exit code, and its messages suggest commands that start with it', async (t) => {
  const { run } = await starter(t);
  const failed = await run('check --seed 7 --strict --no-save');
  assert.equal(failed.code, 1);
  assert.match(
    failed.stdout,
    /\n {2}node raft\/lab\.mjs check --stage election --seed 7 --strict --no-save\n$/,
  );
  assert.equal(JSON.parse((await run('check --json')).stdout).passed, false);
  const absent = await run('--name x kill leader');
  assert.equal(absent.code, 3);
  assert.match(absent.stderr, /: node raft\/lab\.mjs --name x up\n$/);
  for (const line of ['check 5', 'up 5']) {
    const stray = await run(line);
    assert.equal(stray.code, 2);
    assert.match(stray.stderr, /5 is not an option/);
  }
});

test('the script accepts the long form that its help shows, and a command relative to the current folder', async (t) => {
  const { run } = await starter(t);
  for (const line of ['lab check --no-save', 'check --no-save -- node raft/raft.mjs'])
    assert.match((await run(line)).stdout, /no node has set its election timer/);
  assert.match(
    (await run('help check')).stdout,
    /grades your own Raft node.*short for `lab check`/s,
  );
});

test('without the script and the PATH, messages and the help name the file of the program', async (t) => {
  const { start } = await starter(t);
  const { stderr } = await start([programFile, 'status'], '').ended;
  assert.match(stderr, /: node .*leto-cluster\.js'? up\n$/);
  const { stdout } = await start([programFile, 'kill', '--help'], '').ended;
  assert.match(stdout, /In place of `leto-cluster`, type: node .*leto-cluster\.js'?\n$/);
});

test("only suggested commands are rewritten, and never the user's own text", () => {
  const own = ownCommand();
  assert.equal(
    withOwnCommand('use `leto-cluster status` or `leto-cluster --name a events -f`', []),
    `use \`${own} status\` or \`${own} --name a events -f\``,
  );
  for (const kept of [
    'upgrade leto-cluster, or choose another --name',
    'a file that leto -backup or leto-cluster backup wrote',
    "can't read /tmp/leto-cluster up",
  ])
    assert.equal(withOwnCommand(kept, []), kept);
  const quoting = 'no such file: leto-cluster up';
  assert.equal(withOwnCommand(quoting, ['replay', 'leto-cluster up']), quoting);
});

test('a script that cannot find the lab says what to type, and that works', async (t) => {
  const { dir, start, run } = await starter(t);
  writeFileSync(join(dir, '.leto-lab/location'), join(dir, 'gone'));
  const lost = await run('check', '');
  assert.equal(lost.code, 1);
  assert.match(lost.stderr, /not found.*\n {2}node raft\/lab\.mjs use PATH\n/s);
  assert.match((await run('use raft')).stderr, /raft is neither the folder of leto-cluster nor/);
  await rm(join(dir, '.leto-lab'), { recursive: true });
  assert.equal((await start(['raft/lab.mjs', 'use', join(programFile, '../..')]).ended).code, 0);
  assert.match((await run('check', '')).stdout, /election +FAILED/);
});

test('a signal to the script ends the check and its nodes', async (t) => {
  const { dir, start } = await starter(t);
  const hanging = `import { renameSync, writeFileSync } from 'node:fs';
    writeFileSync('new' + process.pid, String(process.pid));
    renameSync('new' + process.pid, 'pid');
    setInterval(() => {}, 1000);`;
  writeFileSync(join(dir, 'raft.mjs'), hanging);
  const { child, ended } = start(['raft/lab.mjs', 'check']);
  await fileAppears(join(dir, 'pid'));
  child.kill('SIGTERM');
  assert.equal((await ended).code, 143);
  const pid = Number(readFileSync(join(dir, 'pid'), 'utf8'));
  await until(() => !isRunning(pid));
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test('the script says what to install if Python or Go is missing', async (t) => {
  for (const [language, advice] of [
    ['python', /install Python 3\.8/],
    ['go', /install Go 1\.18/],
  ] as const) {
    const { code, stderr } = await (await starter(t, '--lang', language)).run('check', '');
    assert.equal(code, 1);
    assert.match(stderr, advice);
  }
});

test("the script shows the compiler's error, and checks nothing, if a node in Go does not compile", {
  skip: missing('go'),
}, async (t) => {
  const { dir, run } = await starter(t, '--lang', 'go');
  writeFileSync(join(dir, 'raft.go'), 'package main\nfunc {');
  const { code, stdout, stderr } = await run('check');
  assert.deepEqual([code, stdout], [1, '']);
  assert.match(stderr, /raft\.go:2.*"go build" failed/s);
});
