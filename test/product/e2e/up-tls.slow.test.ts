/**
 * The ports of `leto-cluster up --tls-cert --tls-key --tls-ca`, tested with redis-cli, ioredis and
 * curl, and with the subcommands that connect to them.
 */

import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { Authority } from '../../helpers/certificates.ts';
import { curl } from '../../helpers/http.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { askByTls, lacksTls } from '../../helpers/redis-cli.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { Terminal } from './terminal.ts';

const skip = missing('openssl') || missing('redis-cli') || missing('curl') || (await lacksTls());

test('up with TLS flags serves redis-cli, ioredis and curl over TLS, and prints TLS URLs', {
  skip,
}, async (t) => {
  const program = Program.create(t);
  const { cert, key, ca } = await (await Authority.create(t)).sign('nodes');
  const ports = await reservePorts(6);
  const tls = ['--tls-cert', cert, '--tls-key', key, '--tls-ca', ca];
  const half = await program.run('up', '-d', ...tls.slice(0, 4));
  assert.match(half.stderr, /TLS needs all of --tls-cert, --tls-key and --tls-ca/);
  const flags = ['-p', `${ports}`, '--http-port', `${ports + 3}`, ...steadyFlags];
  const up = await program.run('up', '-d', ...flags, ...tls);
  assert.equal(up.code, 0, up.stderr);
  assert.match(
    up.stdout,
    new RegExp(` rediss://127.0.0.1:${ports} +https://127.0.0.1:${ports + 3} `),
  );

  const { nodes, leader } = JSON.parse((await program.run('status', '--json')).stdout) as Status;
  const leading = nodes.find(({ id }) => id === leader);
  const port = leading?.respPort ?? 0;
  assert.equal(await askByTls({ cert, key, ca }, port, 'set', 'a', '1'), 'OK');
  const [certText, keyText, caText] = await Promise.all(
    [cert, key, ca].map((file) => readFile(file, 'utf8')),
  );
  const identity = {
    cert: certText,
    key: keyText,
    ca: caText,
    checkServerIdentity: () => undefined,
  };
  const redis = connectTo(t, port, { tls: identity as object });
  await redis.connect();
  assert.equal(await redis.get('a'), '1');
  const files = ['--cert', cert, '--key', key, '--cacert', ca, '--insecure'];
  assert.equal((await curl(...files, `https://127.0.0.1:${leading?.httpPort}/db/a`)).body, '1');
  await assert.rejects(connectTo(t, port).connect());
});

test('send, backup, export, import and attach reach a cluster with the certificate and the login that they are given', {
  skip: missing('openssl') || missing('tmux'),
  timeout: 240_000,
}, async (t) => {
  const program = Program.create(t);
  const at = (name: string) => join(program.home, name);
  const { cert, key, ca } = await (await Authority.create(t)).sign('nodes');
  const tls = ['--tls-cert', cert, '--tls-key', key, '--tls-ca', ca];
  const port = await reservePorts(1);
  const succeed = async (...words: string[]) => {
    const { code, stdout, stderr } = await program.run(...words, ...tls);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  await succeed('up', '-d', '-n', '1', '-p', `${port}`, ...steadyFlags);
  await succeed('send', 'n1', 'set a 1; acl setuser ann on >sesame ~* +@all');
  assert.match(await succeed('backup', at('backup')), /^wrote /);
  // No cluster has this name, so only --join can lead to one.
  const member = ['--name', 'none', '--join', `:${port}`];
  assert.match(await succeed('export', at('export'), ...member), /^exported 1 key/);
  assert.match(await succeed('import', at('export'), '--force', ...member), /^imported 1 key/);

  await writeFile(at('password'), 'sesame', { mode: 0o600 });
  const access = [...tls, '--user', 'ann', '--password-file', at('password')];
  for (const place of [[], member]) {
    const terminal = new Terminal(t, 120, 40, { ...program.env, TERM: 'xterm-256color' });
    const words = [process.execPath, programFile, 'attach', ...place, ...access];
    terminal.keys(`${words.join(' ')}; echo ended with $?`, 'Enter');
    assert.doesNotMatch(await terminal.shows(/★ LEADER|ended with \d/), /ended with \d/);
    terminal.keys(':', 'acl whoami', 'Enter');
    assert.match(await terminal.shows(/│ ("\w+"|\(error\))/), /"ann"/);
  }
});
