/** How the programs deal with their shell: output, files for scripts, Ctrl-C, npm and their own name. */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/index.ts';
import { checkNpmStart } from '../../../src/programs/cli/cluster/npm-start.ts';
import {
  asOwnCommand,
  helpOnOwnCommand,
  labCheckCommand,
  strayWordIn,
  withOwnCommand,
} from '../../../src/programs/cli/cluster/own-command.ts';
import { buildProgram } from '../../../src/programs/cli/cluster/program.ts';
import { ReadyFile } from '../../../src/programs/cli/cluster/up/ready-file.ts';
import { onOutputLost, printJson, reportError } from '../../../src/programs/cli/shell/output.ts';
import { OutputFile } from '../../../src/programs/cli/shell/output-file.ts';
import { ProcessShutdown } from '../../../src/programs/cli/shell/process-shutdown.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { capture } from './in-process.ts';

test('an error is printed as one line, and control characters never reach the terminal', async () => {
  const { stdout, stderr } = await capture(() => {
    printJson('\u009b');
    reportError(new LetoError('LETO_TIMED_OUT', ' too\n  late '), 'leto');
    reportError(new Error('a bug\x1b'));
  }).ended;
  assert.equal(stdout, '"\\u009b"\n');
  assert.match(stderr, /^leto: too late\nleto-cluster: Error: a bug\P{Cc}+\n +at /u);
});

test('lost output is noticed once for each cause, and only a full disk is reported', async () => {
  const losses: string[] = [];
  const { stderr } = await capture(() => {
    onOutputLost((loss) => losses.push(loss));
    for (const code of ['EPIPE', 'EPIPE', 'ENOSPC', 'EDQUOT'])
      process.stdout.emit('error', { code });
  }).ended;
  assert.deepEqual(losses, ['readerGone', 'diskFull']);
  assert.match(stderr, /^leto-cluster: can't write all of the output \(ENOSPC\).*\n$/);
});

test('the first Ctrl-C stops a cluster gracefully, and the second by force', async (t) => {
  const before = process.listeners('SIGINT');
  const shutdown = new ProcessShutdown();
  atEnd(t, () => shutdown.dispose());
  const press = process.listeners('SIGINT').find((listener) => !before.includes(listener));
  const forced: boolean[] = [];
  shutdown.setTarget({ close: async ({ force }) => void forced.push(force) });
  press?.('SIGINT');
  await shutdown.untilRequested();
  await shutdown.stop();
  press?.('SIGINT');
  await shutdown.stop();
  assert.deepEqual(forced, [false, true, true]);
  shutdown.dispose();
  assert.deepEqual(process.listeners('SIGINT'), before);
});

test('an old ready file is hidden during a start, and comes back only if the start fails', (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'ready');
  writeFileSync(path, 'old');
  const file = new ReadyFile(path);
  assert.equal(existsSync(path), false);
  file.end(false);
  assert.deepEqual([readdirSync(folder), readFileSync(path, 'utf8')], [['ready'], 'old']);
  new ReadyFile(path).end(true);
  assert.deepEqual(readdirSync(folder), []);
  assert.throws(() => new ReadyFile(folder), /it is a folder/);
});

test('an output file that is never written is deleted if it is new, and otherwise keeps its content', async (t) => {
  const path = join(temporaryFolder(t), 'out');
  await (await OutputFile.open(path, '--out')).close();
  assert.equal(existsSync(path), false);
  await assert.rejects(OutputFile.open(join(path, 'below'), '--out'), /choose another --out/);
  writeFileSync(path, 'old');
  await (await OutputFile.open(path, '--out')).close();
  assert.equal(readFileSync(path, 'utf8'), 'old');
});

test('options that `npm start` has swallowed are an error, or a warning if npm has them too', () => {
  const program = buildProgram([]);
  const start = { npm_lifecycle_event: 'start', npm_package_name: 'leto-cluster' };
  const check = (env: object, ...words: string[]) =>
    checkNpmStart(program, ['up', ...words], { ...start, ...env });
  assert.equal(check({ npm_config_loglevel: 'warn' }, '--web'), null);
  assert.equal(check({ npm_package_name: 'other' }, '5'), null);
  assert.equal(check({ npm_lifecycle_event: 'test' }, '5'), null);
  assert.throws(() => check({}, '5'), /did not pass on an option;/);
  assert.throws(() => check({ npm_config_web: 'true' }), /pass on --web;/);
  assert.throws(
    () => check({ npm_config_n5: '', npm_config_pre_vote: '' }),
    /pass on --nodes, --no-pre-vote;/,
  );
  assert.match(
    check({ npm_config_loglevel: 'info', npm_config_json: 'true' }) ?? '',
    /typed -d or --json,/,
  );
});

test("suggested commands begin with the starter's script if the student used it", (t) => {
  assert.match(labCheckCommand(['--strict'], ['go', 'run']), / lab check --strict -- go run$/);
  const script = Symbol.for('leto-cluster lab script');
  Reflect.set(globalThis, script, { path: 'lab.mjs', command: ['go', 'run'] });
  atEnd(t, () => Reflect.deleteProperty(globalThis, script));
  assert.equal(labCheckCommand(['--strict'], ['go', 'run']), 'node lab.mjs check --strict');
  assert.deepEqual(
    [
      ['go', 'run'],
      ['kv', 'go', 'run'],
    ].map(strayWordIn),
    [undefined, 'kv'],
  );
  assert.deepEqual(['leto-cluster up', 'redis-cli'].map(asOwnCommand), [
    'node lab.mjs up',
    'redis-cli',
  ]);
  const message = 'a file that leto-cluster export wrote; use leto-cluster import';
  assert.equal(
    withOwnCommand(message, []),
    'a file that leto-cluster export wrote; use node lab.mjs import',
  );
  assert.equal(withOwnCommand(message, ['use leto-cluster import']), message);
  assert.match(helpOnOwnCommand(), /type: node lab\.mjs\nThere, `check`/);
});

/** The verb and the option, its lowest and highest value, and its default. */
const ranges: readonly (readonly [string, string, number, number, number?])[] = [
  ['check', '--seconds', 1, 3600, 30],
  ['check', '--clients', 1, 100, 8],
  ['check', '--keys', 1, 100, 5],
  ['check', '--seed', 0, 4_294_967_295],
  ['check', '--nodes', 1, 9],
  ['bench', '--seconds', 0.1, 60, 1],
  ['bench', '--rounds', 1, 99, 3],
  ['bench', '--nodes', 3, 9, 3],
  ['stress', '--entries', 1, 1_000_000, 100_000],
  ['stress', '--clients', 1, 1000, 16],
  ['stress', '--batch', 1, 10_000, 128],
  ['stress', '--nodes', 3, 8, 3],
  ['restore', '--nodes', 1, 9, 3],
  ['send', '--repeat', 1, 1_000_000, 1],
  ['up', '--wait-timeout', 0, 86_400, 30],
  ['world', '--port', 0, 65_535, 0],
];

test('a numeric option accepts both ends of its range, and nothing beyond them', () => {
  const { commands } = buildProgram([]);
  for (const [verb, flag, min, max, initial] of ranges) {
    const option = commands
      .find((one) => one.name() === verb)
      ?.options.find(({ long }) => long === flag);
    const read = (value: number) => option?.parseArg?.(String(value), 0);
    assert.deepEqual(
      [read(min), read(max), option?.defaultValue],
      [min, max, initial],
      `${verb} ${flag}`,
    );
    for (const value of [min - 1, max + 1])
      assert.throws(() => read(value), /It must be/, `${verb} ${flag}`);
  }
});
