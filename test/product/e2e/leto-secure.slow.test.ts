/** `leto` processes with -secret-file, -password-file and -tls-*. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { Authority } from '../../helpers/certificates.ts';
import { LetoNodes, secretFlags, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { askByTls, lacksTls } from '../../helpers/redis-cli.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

const run = promisify(execFile);

/**
 * Starts three nodes. The first creates the cluster, the second joins through the first, and the
 * third joins through the second.
 */
async function three(nodes: LetoNodes) {
  const first = nodes.run(1);
  await nodes.leader(1);
  const second = await nodes.join(2, 1);
  const third = await nodes.join(3, 2);
  await nodes.ready(1, 2, 3);
  return { first, second, third };
}

async function replicates(nodes: LetoNodes): Promise<void> {
  await nodes.command(1, 'set', 'a', '1');
  for (const number of [1, 2, 3]) assert.equal(await nodes.ask(number, 'get', 'a'), '1');
}

const secret = 'a secret of this test';
const password = 'sesåme';

async function secretFiles(t: TestContext) {
  const folder = temporaryFolder(t, 'secrets');
  const put = async (name: string, text: string) => {
    await writeFile(join(folder, name), `${text}\n`, { mode: 0o600 });
    return join(folder, name);
  };
  return {
    secretFile: await put('secret', secret),
    otherFile: await put('other', 'another secret of this test'),
    passwordFile: await put('password', password),
  };
}

test('a cluster with a shared secret refuses a node with a different secret, and logs no secrets', async (t) => {
  const { secretFile, otherFile, passwordFile } = await secretFiles(t);
  const flags = ['-secret-file', secretFile, '-password-file', passwordFile];
  const nodes = await LetoNodes.create(t, { flags, client: { password } });
  const { first, second, third } = await three(nodes);
  await replicates(nodes);

  const fourth = nodes.run(4, '-join', `:${nodes.respPort(1)}`, '-secret-file', otherFile);
  const refusal = /id[123] warns: cannot connect to id4: its secret differs; /;
  await until(() => [first, second, third].some(({ log }) => refusal.test(log)));
  await fourth.end('SIGKILL');
  await replicates(nodes);
  for (const { log } of [first, second, third, fourth]) {
    assert.ok(![secret, password, 'another secret'].some((text) => log.includes(text)), log);
  }
});

test("a node without the cluster's password fails to join, with a NOAUTH error", async (t) => {
  const { secretFile, passwordFile } = await secretFiles(t);
  const access = { flags: ['-secret-file', secretFile], client: { password } };
  const nodes = await LetoNodes.create(t, access);
  nodes.run(1, '-password-file', passwordFile);
  await nodes.leader(1);
  const second = nodes.run(2, '-join', `:${nodes.respPort(1)}`);
  assert.equal(await second.ended(), 1);
  assert.match(second.log, /^leto: .* refused the join: NOAUTH .* -password-file$/m);
});

const openssl = { skip: missing('openssl') };

async function threeByTls(t: TestContext) {
  const authority = await Authority.create(t);
  const files = await authority.sign('node');
  const [cert, key, ca] = await Promise.all(
    [files.cert, files.key, files.ca].map((file) => readFile(file, 'utf8')),
  );
  // Any certificate signed by the CA is accepted, so the name in it is not checked.
  const tls = { cert, key, ca, checkServerIdentity: () => undefined } as object;
  const flags = ['-tls-cert', files.cert, '-tls-key', files.key, '-tls-ca', files.ca];
  const nodes = await LetoNodes.create(t, {
    flags: [...flags, ...secretFlags(t)],
    client: { tls },
  });
  return { nodes, files, ...(await three(nodes)) };
}

test(
  'three nodes use TLS between each other and with ioredis, and refuse plaintext connections',
  openssl,
  async (t) => {
    const { nodes, first } = await threeByTls(t);
    await replicates(nodes);
    const plain = connectTo(t, nodes.respPort(1));
    await assert.rejects(plain.connect());
    assert.equal(await first.end('SIGTERM'), 0);
    await nodes.ready(2, 3);
    await nodes.command(2, 'set', 'a', '2');
  },
);

const redisCli = { skip: openssl.skip || missing('redis-cli') || (await lacksTls()) };

test(
  'redis-cli --tls works with a client certificate signed by the CA, and is refused without one',
  redisCli,
  async (t) => {
    const { nodes, files } = await threeByTls(t);
    const ask = (number: number, ...words: string[]) =>
      askByTls(files, nodes.respPort(number), ...words);
    assert.equal(await ask(await nodes.leader(1), 'set', 'foo', 'bar'), 'OK');
    assert.equal(await ask(3, 'get', 'foo'), 'bar');
    const port = nodes.respPort(1);
    const stranger = run('redis-cli', ['--tls', '--cacert', files.ca, '-p', String(port), 'ping']);
    const answer = await stranger.then(
      ({ stdout }) => stdout,
      ({ stderr }) => String(stderr),
    );
    assert.ok(!answer.includes('PONG'), answer);
  },
);
