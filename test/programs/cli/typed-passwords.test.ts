/** Puts a password into the command lines and files of both programs by mistake, and looks for it in what they print. */

import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Command } from 'commander';
import { badOption } from '../../../src/core/base/index.ts';
import { isOption, verbs } from '../../../src/core/control/index.ts';
import { buildProgram } from '../../../src/programs/cli/cluster/program.ts';
import { type Flag, flags } from '../../../src/programs/cli/leto/flags.ts';
import { leto } from '../../../src/programs/cli/leto/main.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { fakeCluster, fakeRedis } from '../../engines/cluster/fakes.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { capture, programInProcess, serveToVerbs } from './in-process.ts';

type Line = readonly string[];

/** Any part of a password counts, also in another letter case. */
const canary = /zqx|vkjy|739146/i;
const [plain, mixed, base64, odd] = [
  'zqxwvkjy',
  'Zqx2-vkjy_7',
  'zqx/Vkjy+9w=',
  '{zqx$vkjy -v=vkjy',
];
const passwords = [plain, mixed, base64, odd];
const logins = [`shop:${plain}@127.0.0.1`, `redis://:${mixed}@127.0.0.1:1`];

/** The ways in which other programs take a password, and misspellings of ours. */
const strayOptions: readonly Line[] = [
  ...[`--password=${mixed}`, `--password${plain}`, `--pasword-file=${plain}`].map((word) => [word]),
  ...[`-a${plain}`, '-a73914628', `—password=${plain}`, `---pass=${plain}`].map((word) => [word]),
  ...['--password', '-a', '--pasword-file'].map((option) => [option, mixed]),
];

/** The values that may be any word, and that errors therefore name: paths, hosts and names. */
const freeValue =
  /^(file|folder|dir|page|path|lesson|redis-url\|file|table|address|host|cluster|name|string|id)$/;
const secretFile = /password|secret|key$/;

function wrongValues(flag: string, placeholder: string): readonly string[] {
  if (secretFile.test(flag)) return [...passwords, ...logins];
  return freeValue.test(placeholder) ? logins : [plain, odd, ...logins];
}

async function leaksOf(
  lines: readonly Line[],
  run: (line: Line) => ReturnType<typeof capture>['ended'],
) {
  const leaks: string[] = [];
  for (const line of lines) {
    const { stdout, stderr } = await run(line);
    if (canary.test(stdout + stderr)) leaks.push(`${line.join(' ')} => ${stdout}${stderr}`);
  }
  return leaks;
}

/** Moves into a new folder, in which no file may be named after a password. */
function enterFolder(t: TestContext): () => string[] {
  const [before, folder] = [process.cwd(), temporaryFolder(t)];
  process.chdir(folder);
  atEnd(t, () => process.chdir(before));
  return () => readdirSync(folder).filter((name) => /redis:/.test(name) || canary.test(name));
}

/** A right value for each argument, by its name. */
const rightValues: Readonly<Record<string, string>> = {
  ...{ node: 'n1', a: 'n1', b: 'n2', groups: 'n1', from: 'n1', to: 'n2', command: 'nothing' },
  ...{ fault: 'slow', lesson: 'election' },
};

/** Returns the names of a subcommand's arguments, and its options with the names of their values. */
function syntaxOf(command: Command) {
  const verb = verbs.find(({ name }) => name === command.name());
  const fields = verb?.type === 'intent' ? Object.values(verb.fields) : [];
  const options = [
    ...command.options.map(({ flags }) => flags),
    ...fields.filter(isOption).map(({ syntax }) => syntax),
  ];
  const names = [
    ...command.registeredArguments.map((argument) => argument.name()),
    ...fields.filter((field) => !isOption(field)).map(({ name }) => name),
  ];
  return { names, options };
}

function mistakesIn(command: Command, path: Line): Line[] {
  const { names, options } = syntaxOf(command);
  const args = names.map((name) => rightValues[name] ?? '1');
  const required = command.options.flatMap(({ mandatory, long = '' }) =>
    mandatory ? [long, 'out'] : [],
  );
  const start = [...path, ...required];
  const withOptions = options.flatMap((syntax): Line[] => {
    const [, short, long = '', value] = /^(?:(-\w), )?(\S+)(?: .(.*).)?$/.exec(syntax) ?? [];
    if (value === undefined) return [[`${long}=${plain}`], ...(short ? [[short + mixed]] : [])];
    const tls = /tls-key$/.test(long)
      ? ['cert', 'ca'].flatMap((kind) => [long.replace('key', kind), import.meta.filename])
      : [];
    return [
      ...wrongValues(long, value).map((word) => [...tls, long, word]),
      ...(short ? [[short + mixed]] : []),
    ];
  });
  // The words of a Redis command, and of the lab's program, are not ours to judge.
  const own = names.filter((name) => name !== 'command');
  return [
    ...[...strayOptions, ...withOptions].map((words) => [...start, ...args, ...words]),
    ...(own.length < names.length
      ? []
      : [
          [...start, ...args, mixed],
          [...start, ...args, '--', mixed],
        ]),
    ...own.flatMap((name, at) =>
      wrongValues('', name).map((word) => [...start, ...args.with(at, word)]),
    ),
    ...(own.length === 0 || freeValue.test(own[0] ?? '')
      ? []
      : [[mixed], [mixed, mixed]].map((words) => [...start, ...words])),
    ...command.commands.flatMap((inner) => mistakesIn(inner, [...path, inner.name()])),
  ];
}

/** Starts a cluster that refuses every login and every order, and repeats an unknown command as Redis does. */
async function refusingCluster(t: TestContext, name: string) {
  const program = programInProcess(t);
  const { port } = await fakeRedis(
    t,
    (line) =>
      new Error(/^(auth|nothing)\b/i.test(line) ? 'WRONGPASS no' : `ERR unknown command ${line}`),
  );
  const view = clusterView(...['n1', 'n2'].map((id) => nodeView(id, { respPort: port })));
  const carryOut = () => Promise.reject(badOption('no'));
  await serveToVerbs(
    t,
    program.clustersHome,
    fakeCluster({ ...view, cluster: name }, { carryOut }).cluster,
  );
  return program;
}

for (const command of buildProgram([]).commands) {
  test(`no error of "leto-cluster ${command.name()}" repeats a password`, async (t) => {
    const program = await refusingCluster(t, 'default');
    const namedFiles = enterFolder(t);
    const lines = mistakesIn(command, [command.name()]);
    assert.deepEqual(await leaksOf(lines, (line) => program.run(...line)), []);
    assert.deepEqual(namedFiles(), []);
  });
}

for (const name of ['default', 'other']) {
  test(`leto-cluster repeats no password in place of a subcommand, a command or a file's content, while the cluster ${name} runs`, async (t) => {
    const program = await refusingCluster(t, name);
    const files = passwords.map((password, at) => {
      const file = join(program.home, `${at}.md`);
      writeFileSync(file, `${password}\n`, { mode: 0o600 });
      return file;
    });
    const readers = [
      'lesson',
      'replay',
      'exercise',
      'import',
      'world --lesson',
      'report --out -',
      'bench --save',
      `restore --data-dir ${join(program.home, 'data')}`,
    ];
    const lines = [
      ...[...passwords, ...logins].flatMap((word) => [
        [word],
        ['statsu', word],
        ['help', word],
        ['kill', word],
      ]),
      ...strayOptions.flatMap((words) => [words, [...words, 'status'], [...words, 'kill', 'n1']]),
      ...strayOptions.flatMap((words) => [
        ['send', ...words, 'n1', 'nothing'],
        ['send', 'n1', ...words, 'nothing'],
      ]),
      ...[
        ['AUTH', plain],
        ['n1', 'AUTH', plain],
        ['n1', `AUTH ${plain}`],
        [`AUTH ${plain}`, 'nothing'],
      ].map((words) => ['send', ...words]),
      ...readers.flatMap((words) => files.map((file) => [...words.split(' '), file])),
    ];
    assert.deepEqual(await leaksOf(lines, (line) => program.run(...line)), []);
  });
}

/** With -init, a command line that is accepted ends by itself, and opens no port. */
const runLeto = (line: Line) =>
  capture(() => leto(['node', 'leto', '-init', '-raftdir', 'data', ...line])).ended;

function valuesOf({ name, argument }: Flag): readonly string[] {
  return argument === undefined ? [plain] : wrongValues(name, argument);
}

test('no error of leto repeats a password from its command line', async (t) => {
  const namedFiles = enterFolder(t);
  const tls = ['-tls-cert', import.meta.filename, '-tls-ca', import.meta.filename];
  const others: Readonly<Record<string, Line>> = {
    'tls-key': tls,
    'user-password-file': ['-user', 'shop'],
    'before-index': ['-init=false', '-backup', 'out'],
    backup: ['-init=false'],
    cluster: ['-init=false', '-node', '1', '-http', ':1'],
    node: ['-init=false', '-cluster', '1,:1', '-http', ':1'],
  };
  const lines = [
    ...[...strayOptions, ...[...passwords, ...logins].flatMap((word) => [[word], [word, word]])],
    ...flags.flatMap((flag) =>
      valuesOf(flag).map((word) => [...(others[flag.name] ?? []), `-${flag.name}=${word}`]),
    ),
  ].map((line) => (line.includes('-cluster') ? line : ['-id', 'a', ...line]));
  assert.deepEqual(await leaksOf(lines, runLeto), []);
  assert.deepEqual(namedFiles(), []);
});

test('no error of leto repeats a password from its settings file', async (t) => {
  const namedFiles = enterFolder(t);
  const names = ['password', 'requirepass', 'pasword-file', 'version', '-a'];
  const texts = [
    ...[...passwords, ...logins].flatMap((word) => [
      word,
      ...names.map((name) => `${name} ${word}`),
    ]),
    ...flags.flatMap((flag) => valuesOf(flag).map((word) => `${flag.name} ${word}`)),
    `secret-file key -password-file=${plain}`,
  ];
  const leaks = await leaksOf(
    texts.map((text) => [text]),
    ([text]) => {
      writeFileSync('leto.conf', `${text}\n`);
      return runLeto(['-id', 'a', '-config', 'leto.conf']);
    },
  );
  assert.deepEqual(leaks, []);
  assert.deepEqual(namedFiles(), []);
});
