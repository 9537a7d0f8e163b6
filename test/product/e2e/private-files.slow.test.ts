/** Runs the commands that write files under the usual umask, and checks who can read each file that they wrote. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { startCluster } from '../../../src/programs/library/index.ts';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, endWithTest } from '../../helpers/resources.ts';
import { steadyFlags, steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';

const skip = process.platform === 'win32' && 'Windows has no file modes';

/** Sends all files into one folder: those that the commands name as `./name`, temporary ones, and the home of clusters. */
function underUsualUmask(t: TestContext) {
  const before = process.umask(0o022);
  atEnd(t, () => process.umask(before));
  const program = Program.create(t);
  const { home } = program;
  mkdirSync(join(home, 'tmp'), { mode: 0o700 });
  setVariable(t, 'TMPDIR', join(home, 'tmp'));
  const wordsOf = (line: string) => line.split(' ').map((word) => word.replace(/^\.(?=\/)/, home));
  const run = async (line: string) => {
    const { code, stderr } = await program.run(...wordsOf(line));
    assert.equal(code, 0, `${line}: ${stderr}`);
  };
  const namesWhere = (holds: (othersBits: number) => boolean) =>
    readdirSync(home, { recursive: true, encoding: 'utf8' }).filter((name) => {
      const stats = lstatSync(join(home, name), { throwIfNoEntry: false });
      // Node's cache of compiled code holds only our programs.
      return stats && !name.includes('node-compile-cache') && holds(stats.mode & 0o077);
    });
  return { program, home, wordsOf, run, namesWhere, open: () => namesWhere((bits) => bits !== 0) };
}

const up = `up -d --port 0 ${steadyFlags.join(' ')}`;

test('no other user can read a file of leto-cluster or leto that can hold data, even if it replaces an open one', {
  skip,
}, async (t) => {
  const { home, wordsOf, run, open } = underUsualUmask(t);
  for (const name of ['report.html', 'history', 'lesson.md', 'backup', 'export'])
    writeFileSync(join(home, name), '');
  // As a crash leaves them.
  for (const name of ['ready.new', 'report.html.new']) writeFileSync(join(home, name), '');
  await run(`${up} --data-dir ./new/data --record ./first.jsonl --ready-file ./ready`);
  await run(`${up} --name temporary`);
  await run('record ./second.jsonl --name temporary');
  for (const line of [
    'send leader set session token',
    'snapshot all',
    'backup ./backup --force',
    'export ./export --force',
    'restore ./backup --data-dir ./restored',
    'report ./first.jsonl --out ./report.html --force',
    'check --seconds 1 --faults none --history ./history',
    'lesson election --auto --plain --port 0 --report ./lesson.md',
  ])
    await run(line);
  const leto = fileURLToPath(new URL('../../../bin/leto.js', import.meta.url));
  for (const line of [
    '-id a -raftdir ./node -init -restore ./backup',
    '-raftdir ./node -backup ./copy',
  ])
    await promisify(execFile)(process.execPath, [leto, ...wordsOf(line)]);
  assert.deepEqual(open(), []);
});

test('no other user can read the files of the engine sentinel', {
  skip: skip || missing('redis-server'),
}, async (t) => {
  const { run, open, namesWhere } = underUsualUmask(t);
  await run('up -d --port 0 --engine sentinel');
  await run('send leader set session token');
  assert.match(namesWhere(() => true).join(), /server\.conf/);
  assert.deepEqual(open(), []);
});

test('no other user can read the files of the library, which leaves the umask alone', {
  skip,
}, async (t) => {
  const { home, open } = underUsualUmask(t);
  const files = { dataDir: join(home, 'data'), record: join(home, 'run.jsonl') };
  await endWithTest(t, startCluster({ ...steadyTiming, ...files }));
  assert.deepEqual(open(), []);
  assert.equal(process.umask(0o022), 0o022);
});

test('the pages and starters that are made to be published keep the usual mode', {
  skip,
}, async (t) => {
  const { run, namesWhere } = underUsualUmask(t);
  await run('world --out ./site/');
  await run('lab break --out ./break.html');
  await run('exercise 1,1;1,2;1 --out ./exercise.html');
  await run('lab init ./starter');
  assert.deepEqual(
    namesWhere((bits) => bits === 0),
    ['tmp'],
  );
});

test('neither the errors of a real cluster nor its log repeat a password in place of a node or a message', async (t) => {
  const { program, home, run } = underUsualUmask(t);
  await run(up);
  await run('speed 0');
  const verbs = [
    'promote',
    'remove',
    'transfer',
    'snapshot',
    'run',
    'lose',
    'delay',
    'log',
    'logs',
  ];
  for (const verb of verbs) {
    const { code, stdout, stderr } = await program.run(verb, 'sesame');
    assert.notEqual(code, 0, verb);
    assert.doesNotMatch(stdout + stderr, /sesame/);
  }
  await program.run('send', 'n1', 'auth', 'sesame');
  assert.doesNotMatch(readFileSync(join(home, 'home/default/up.log'), 'utf8'), /sesame/);
});
