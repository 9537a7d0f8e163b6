/** The settings of a `leto`: what they change, and how it reads them again from their file on SIGHUP. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { connect } from 'node:tls';
import { Authority, weakKey } from '../../helpers/certificates.ts';
import { LetoNodes, LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

test('nodes follow -heartbeat, -election-timeout, -follower, -master-name and -notify-keyspace-events', async (t) => {
  const timing = '-heartbeat 3s -election-timeout 50-60s';
  const flags = `${timing} -follower moved -master-name shop -notify-keyspace-events Ex`.split(' ');
  const nodes = await LetoNodes.create(t, { flags });
  await nodes.run(1).waitForLog(/becameLeader/);
  const second = await nodes.join(2, 1);
  assert.match(`${await nodes.ask(2, 'set', 'a', '1')}`, /^MOVED /);
  assert.match(`${await nodes.ask(1, 'sentinel', 'masters')}`, /^name,shop,/);
  assert.match(`${await nodes.ask(1, 'config', 'get', 'notify-keyspace-events')}`, /,xE$/);
  await until(async () => /lag=[2-9]/.test(`${await nodes.ask(1, 'info', 'replication')}`));
  assert.doesNotMatch(second.log, /becameCandidate/);
});

test('SIGHUP reloads certificates, password and log level without dropping connections', {
  skip: missing('openssl'),
}, async (t) => {
  const authority = await Authority.create(t);
  const [before, after, client] = [
    await authority.sign('before'),
    await authority.sign('after'),
    await authority.identity('client'),
  ];
  const nodes = await LetoNodes.create(t, { flags: secretFlags(t) });
  const at = (name: string) => join(nodes.folder, name);
  const put = (name: string, text: string) => writeFile(at(name), text, { mode: 0o600 });
  const use = async ({ cert, key }: typeof before) => {
    await copyFile(cert, at('cert'));
    await copyFile(key, at('key'));
  };
  const config = (...more: string[]) =>
    put(
      'leto.conf',
      [
        `tls-cert ${at('cert')}`,
        `tls-key ${at('key')}`,
        `tls-ca ${before.ca}`,
        `password-file ${at('password')}`,
        `http :${nodes.httpPort(1)}`,
        ...more,
      ].join('\n'),
    );
  await Promise.all([use(before), put('password', 'first'), config()]);
  const node = nodes.run(1, '-config', at('leto.conf'), '-v=false');
  await node.waitForLog(/id1 is running/);

  const tls = { ...client, checkServerIdentity: () => undefined };
  const open = connectTo(t, nodes.respPort(1), { password: 'first', tls });
  await open.connect();
  const nameAt = async (port: number) => {
    const socket = endWithTest(t, connect({ port, host: '127.0.0.1', ...tls }));
    await once(socket, 'secureConnect');
    return socket.getPeerCertificate().subject.CN;
  };
  const ports = [nodes.respPort(1), nodes.httpPort(1), nodes.raftPort(1)];
  const names = async () => [...new Set(await Promise.all(ports.map(nameAt)))];
  assert.deepEqual(await names(), ['before']);

  await Promise.all([use(after), put('password', 'second'), config('trace', 'insecure')]);
  node.signal('SIGHUP');
  await node.waitForLog(/id1 has read its certificates, password and log level again/);
  assert.deepEqual(await names(), ['after']);
  assert.equal(await open.ping(), 'PONG');
  await node.waitForLog(/"msg":"[^"]*ping/i);
  await assert.rejects(open.auth('first'), /WRONGPASS/);
  assert.equal(await open.auth('second'), 'OK');

  await config('follower proxy', 'master-name shop');
  node.signal('SIGHUP');
  await node.waitForLog(/id1 must be restarted to change its follower mode, the master's name/);

  await config('listn :1');
  node.signal('SIGHUP');
  await node.waitForLog(
    /id1 keeps its settings: \S+leto\.conf:6: there is no setting listn; the nearest/,
  );
  assert.equal(await open.auth('second'), 'OK');
  assert.ok(!node.log.includes(await readFile(at('password'), 'utf8')), 'the log has the password');
  assert.equal(await node.end('SIGTERM'), 0);
});

test("SIGHUP reloads the password file even if the node's configuration was read from a pipe", {
  skip: missing('bash'),
}, async (t) => {
  const nodes = await LetoNodes.create(t);
  const put = (text: string) => writeFile(join(nodes.folder, 'password'), text, { mode: 0o600 });
  await put('first');
  const ports = ['-listen', `:${nodes.respPort(1)}`, '-raftbind', `:${nodes.raftPort(1)}`];
  const node = new LetoProcess(t, ['-id', 'id1', '-raftdir', 'data', ...ports, ...secretFlags(t)], {
    cwd: nodes.folder,
    within: ['bash', '-c', 'exec "$@" -config <(echo password-file password)', 'bash'],
  });
  await node.waitForLog(/id1 is running/);
  const client = connectTo(t, nodes.respPort(1), { password: 'first' });
  await client.connect();

  await put('second');
  node.signal('SIGHUP');
  await node.waitForLog(/id1 has read its certificates, password and log level again/);
  await assert.rejects(client.auth('first'), /WRONGPASS/);
  assert.equal(await client.auth('second'), 'OK');
  assert.equal(await node.end('SIGTERM'), 0);
});

test('a reload with a key that OpenSSL refuses changes nothing, and a start with it says why', {
  skip: missing('openssl'),
}, async (t) => {
  const authority = await Authority.create(t);
  const [{ cert, key, ca }, client] = [
    await authority.sign('node'),
    await authority.identity('client'),
  ];
  const file = join(authority.folder, 'password');
  await writeFile(file, 'old', { mode: 0o600 });
  const nodes = await LetoNodes.create(t, {
    flags: [
      '-password-file',
      file,
      '-tls-cert',
      cert,
      '-tls-key',
      key,
      '-tls-ca',
      ca,
      ...secretFlags(t),
    ],
    client: { password: 'old', tls: { ...client, checkServerIdentity: () => undefined } },
  });
  const node = nodes.run(1);
  await node.waitForLog(/id1 is running/);
  await Promise.all([authority.sign('node', weakKey), writeFile(file, 'new')]);
  node.signal('SIGHUP');
  await node.waitForLog(/id1 keeps its settings: OpenSSL refuses/);
  assert.equal(await nodes.ask(1, 'ping'), 'PONG');
  const second = nodes.run(2);
  assert.equal(await second.ended(), 2);
  assert.match(second.log, /^leto: OpenSSL refuses -tls-cert .*\n$/);
});
