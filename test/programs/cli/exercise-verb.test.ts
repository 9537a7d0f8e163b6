/** Tests where the `exercise` subcommand takes its table from, and what it prints or writes. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { eventually } from '../../engines/cluster/fakes.ts';
import { root } from '../../product/style/source-files.ts';
import { programInProcess } from './in-process.ts';

const table = 'b: 1 2; a: 1 2; c: 1';

test('--json has the answers and their reasons, for a table in an argument or in a file from Windows', async (t) => {
  const program = programInProcess(t);
  const file = join(program.home, 'logs 1 2.txt');
  writeFileSync(file, Buffer.from(`\ufeff${table.replaceAll('; ', '\r\n')}`, 'utf16le'));
  const answer = await program.json('exercise', table);
  assert.deepEqual(await program.json('exercise', file), answer);
  assert.deepEqual([answer.possible, answer.canWin, answer.safeThrough], [true, ['b', 'a'], 2]);
  assert.deepEqual(answer.candidates[2], {
    name: 'c',
    voters: ['c'],
    refusals: ['b', 'a'].map((voter) => ({ voter, reason: 'later-term' })),
  });
});

test('a table that cannot occur is an answer, and one that cannot be read is an error', async (t) => {
  const program = programInProcess(t);
  assert.ok((await program.lines('exercise', '2 1; 1; 1')).includes('1. Can it occur? No.'));
  assert.deepEqual((await program.json('exercise', '-; 1; 1')).canWin, ['n2', 'n3']);
  await program.fails(2, /has "x", which is not a term/, 'exercise', '1 x; 1; 1');
  assert.equal((await program.json('exercise', 'n1: 2 1')).possible, false);
  await program.fails(2, /put the whole table in quotes/, 'exercise', 'n1:', '1', '1');
  await program.fails(
    2,
    /the table homework\.md can't be read .*no such file/,
    'exercise',
    'homework.md',
  );
});

test('an answer that was not computed is null in the JSON', async (t) => {
  const program = programInProcess(t);
  const nullsOf = async (text: string) => {
    const answer = await program.json('exercise', text);
    return Object.keys(answer)
      .filter((field) => answer[field] === null)
      .sort()
      .join(' ');
  };
  assert.equal(await nullsOf('-; -; -'), 'reason');
  assert.equal(await nullsOf('1 1 1; 2 3 3; 1 1 4'), 'history');
  assert.equal(await nullsOf('1; 1; 2 2; 2 2; 6 6; 6 7 7'), 'history possible reason');
  assert.equal(await nullsOf('2 1; 1; 1'), 'committableThrough history losses safeThrough');
  assert.equal(
    await nullsOf('1 1; 1'),
    'canWin candidates committableThrough history losses reason safeThrough',
  );
});

test('the answer lists crashed nodes and ignored text, without passing on control characters', async (t) => {
  const program = programInProcess(t);
  const text = 'Exercise 3 \u001b[2J now\n3 3 4\n2\n3 3 (down)';
  const { crashed, ignored, committableThrough } = await program.json('exercise', text);
  assert.deepEqual(
    [crashed, ignored, committableThrough],
    [['n3'], ['Exercise 3 \u001b[2J now'], [3, 0, 2]],
  );
  const { stdout } = await program.run('exercise', text);
  assert.match(stdout, /^n3: 3 3 \(crashed\)\n\nIgnored: "Exercise 3 .*2J now"$/m);
  assert.ok(!stdout.includes('\u001b'));
});

test('the table may come from standard input', () => {
  const run = (input: string, ...args: string[]) =>
    spawnSync(process.execPath, [join(root, 'bin/leto-cluster.js'), 'exercise', ...args], {
      input,
      encoding: 'utf8',
    });
  assert.equal(JSON.parse(run(table, '--json').stdout).safeThrough, 2);
  assert.match(run(table, '-', '--out', '-').stdout, /id="first-table">"#table=b_1\.2-/);
  assert.match(run('').stderr, /give a table, as in exercise "n1: /);
});

test('--out writes the page with the table but keeps an existing file, and --port serves it', async (t) => {
  const program = programInProcess(t);
  const out = join(program.home, 'new/page.html');
  assert.deepEqual(await program.lines('exercise', table, '--out', out), [`wrote ${out}`]);
  assert.match((await program.run('exercise', '1; 1; 1', '--out', out)).stderr, /exists already/);
  const serving = program.start('exercise', table, '--port', '0');
  await eventually(() => serving.output.stdout.includes('page: '));
  const served = await (await fetch(/http\S+/.exec(serving.output.stdout)?.[0] ?? '')).text();
  assert.equal((await serving.interrupt()).code, 0);
  assert.equal(served, readFileSync(out, 'utf8'));
});
