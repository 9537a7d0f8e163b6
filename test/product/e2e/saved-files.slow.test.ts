/** Tests that the programs read files in encodings other than plain UTF-8, and accept pipes, devices and `~` as paths. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { LetoNodes, LetoProcess } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { textEncodings } from '../../helpers/text-encodings.ts';
import { releaseBuild } from '../releases/release-build.ts';

const password = 'sesame';
const utf16 = 'UTF-16 LE with a mark';

/** Saves a password and a secret in this encoding, and returns the flags for the two files. */
function filesIn(t: TestContext, form: string): string[] {
  const folder = temporaryFolder(t);
  return Object.entries({ password, secret: 'a secret of this test' }).flatMap(([name, text]) => {
    writeFileSync(join(folder, name), textEncodings(`${text}\n`).get(form) ?? '', { mode: 0o600 });
    return [`-${name}-file`, join(folder, name)];
  });
}

test('nodes whose password and secret files use different encodings form a working cluster', async (t) => {
  const nodes = await LetoNodes.create(t, { flags: ['-follower', 'proxy'], client: { password } });
  const first = nodes.run(1, ...filesIn(t, 'UTF-8'), '-http', `:${nodes.httpPort(1)}`);
  await nodes.leader(1);
  const second = nodes.run(2, ...filesIn(t, utf16), '-join', `:${nodes.httpPort(1)}`);
  await second.waitForLog(/has joined/);
  const third = await nodes.join(3, 2, ...filesIn(t, 'UTF-8 with a mark'));
  for (const number of [2, 3]) assert.equal(await nodes.ask(number, 'set', 'a', `${number}`), 'OK');
  assert.match(`${await nodes.ask(3, 'auth', `\ufeff${password}`)}`, /WRONGPASS/);
  for (const { log } of [first, second, third]) assert.doesNotMatch(log, /sesame|secret differs/);
});

test('a node works with one of release 0.7.0 that has the same password and secret files in UTF-16', async (t) => {
  const flags = [...filesIn(t, utf16), '-follower', 'proxy'];
  const nodes = await LetoNodes.create(t, { flags, client: { password } });
  const program = join(await releaseBuild('03b5fc3'), 'bin', 'leto.js');
  nodes.runProgram(program, 1);
  await nodes.leader(1);
  await nodes.join(2, 1);
  await nodes.ready(1, 2);
  assert.equal(await nodes.ask(2, 'set', 'a', '1'), 'OK');
});

test('leto names the wrongly named folder in which release 0.1.0 stored its data, and opens it once it is quoted', async (t) => {
  const nodes = await LetoNodes.create(t);
  const ports = `listen :${nodes.respPort(1)}\nraftbind :${nodes.raftPort(1)}`;
  const [args, cwd] = [['-config', 'leto.conf'], nodes.folder];
  const setFolder = (value: string) =>
    writeFileSync(join(cwd, 'leto.conf'), `id id1\n${ports}\nraftdir ${value}\n`);
  setFolder('stored');
  const first = new LetoProcess(t, args, { cwd });
  await nodes.command(1, 'set', 'a', 'kept');
  await first.end('SIGTERM');
  // That release took the comment for a part of the name.
  renameSync(join(cwd, 'stored'), join(cwd, '. # my keys'));
  setFolder('. # my keys');
  const { stderr } = shell(cwd, 'leto -config leto.conf');
  assert.match(
    stderr,
    /leto\.conf:4: a node's data is in ".* # my keys"; write that path in single/,
  );
  setFolder("'. # my keys'");
  const node = new LetoProcess(t, args, { cwd });
  await nodes.waitForReply(1, 'kept', 'get', 'a');
  await node.end('SIGTERM');
});

/** Runs lines of bash in `folder`, with the home folder `folder/home`. */
function shell(folder: string, lines: string) {
  const bin = fileURLToPath(new URL('../../../bin/', import.meta.url));
  const programs = ['leto', 'leto-cluster'].map(
    (name) => `${name}() { "${process.execPath}" "${bin}${name}.js" "$@"; }`,
  );
  const env = { ...process.env, HOME: join(folder, 'home'), LETO_CLUSTER_HOME: '~/c' };
  mkdirSync(env.HOME, { recursive: true });
  const script = [...programs, lines].join('\n');
  return spawnSync('bash', ['-c', script], { cwd: folder, env, encoding: 'utf8', timeout: 60_000 });
}

test('an oversized input file, /dev/zero and an endless pipe are rejected with a one-line error', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'huge'), '', { mode: 0o600 });
  truncateSync(join(folder, 'huge'), 3 * 1024 ** 3);
  for (const [line, message] of [
    ['leto -config huge', /-config huge is larger than 1 MiB/],
    ['leto -id a -password-file <(yes)', /-password-file \S+ is larger than 1 MiB/],
    ['leto -id a -tls-cert /dev/zero -tls-key huge -tls-ca huge', /zero is larger than 4 MiB/],
    ['leto-cluster lesson /dev/zero --auto', /the lesson \/dev\/zero is larger than 1 MiB/],
    ['leto-cluster replay huge --json', /the recording huge is larger than 256 MiB/],
    ['leto-cluster report /dev/zero --out -', /zero is larger than 256 MiB/],
    ['leto-cluster bench --save huge', /--save huge is larger than 64 MiB/],
  ] as const) {
    const { status, stderr } = shell(folder, line);
    assert.match(stderr, message);
    assert.equal(stderr.trimEnd().split('\n').length, 1, stderr);
    assert.ok(status === 1 || status === 2, line);
  }
});

test('leto can read its settings and its secret from pipes', (t) => {
  const line =
    'echo horse | leto -config <(echo id = a; echo listen 10.0.0.1:1) -secret-file /dev/stdin';
  assert.match(shell(temporaryFolder(t), line).stderr, /stdin holds fewer than 16 characters/);
});

test('`up` accepts paths that start with ~ and a password file that starts with a byte order mark', async (t) => {
  const folder = temporaryFolder(t, 'h');
  const port = await reservePorts(1);
  const [, passwordFile] = filesIn(t, 'UTF-8 with a mark');
  const flags = `-n 1 -p ${port} --data-dir=~/data --record '~/run' --password-file ${passwordFile}`;
  try {
    const { status, stderr } = shell(folder, `leto-cluster up -d ${flags}`);
    assert.equal(status, 0, stderr);
    const client = connectTo(t, port, { password });
    await client.connect();
    assert.equal(await client.ping(), 'PONG');
  } finally {
    shell(folder, 'leto-cluster down');
  }
  const report = shell(folder, `cat home/run | leto-cluster report /dev/stdin --out '~/run.html'`);
  assert.equal(report.status, 0, report.stderr);
  assert.deepEqual(readdirSync(join(folder, 'home')).sort(), ['c', 'data', 'run', 'run.html']);
  assert.ok(!existsSync(join(folder, '~')));
});
