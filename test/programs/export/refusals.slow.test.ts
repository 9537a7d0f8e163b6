/** Tests what export and import reject, and their messages when they cannot finish. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { Authority } from '../../helpers/certificates.ts';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { lacksTls } from '../../helpers/redis-cli.ts';
import { missing } from '../../helpers/tools.ts';
import { startProgram, startRedis } from './servers.ts';

const skip = missing('redis-server');

test('import and export reject an unsuitable server or file before writing anything', {
  skip,
}, async (t) => {
  const { program, succeeds, fails, cluster, secondPort } = await startProgram(t, '-n', '2');
  const at = (name: string) => join(program.home, name);
  writeFileSync(at('sentinel.conf'), '');
  const sentinel = await startRedis(t, at('sentinel.conf'), '--sentinel');
  const busPort = `${await reservePorts(1)}`;
  const shard = await startRedis(t, '--cluster-enabled', 'yes', '--cluster-port', busPort);
  const redis = await startRedis(t, '--databases', '20', '--dir', program.home);
  await fails(/is a Sentinel/, 'import', sentinel.url);
  await fails(/is a node of a Redis Cluster/, 'export', shard.url);
  for (const port of [cluster.port, secondPort])
    await fails(/belongs to the cluster itself/, 'import', `redis://localhost:${port}`, '--force');

  await redis.client.multi().set('first', 1).select(17).set('high', 1).exec();
  await fails(/database 17 has keys.*; the cluster was not changed/, 'import', redis.url);
  await redis.client
    .multi()
    .flushdb()
    .select(1)
    .setrange('huge', 2 ** 26, 'x')
    .exec();
  await fails(/"huge" holds a value that is too large.* was not changed/, 'import', redis.url);
  await redis.client.multi().flushdb().select(0).exec();
  await redis.client.save();
  const rdb = /an RDB file; .*leto-cluster\S* import redis:/;
  await fails(rdb, 'import', at('dump.rdb'));
  await fails(rdb, 'restore', at('dump.rdb'), '--data-dir', at('data'));
  assert.equal(await cluster.client.dbsize(), '0');

  await cluster.client.set('own', 'kept');
  await fails(/the cluster is not empty: it holds 1 key; .* --force/, 'import', redis.url);
  await fails(/redis:\S+ is not empty/, 'export', redis.url);
  await succeeds('import', redis.url, '--force');
  assert.deepEqual(await cluster.client.mget('own', 'first'), ['kept', '1']);
  writeFileSync(at('taken'), 'mine');
  await fails(/exists already; .* --force/, 'export', at('taken'));
  assert.equal(readFileSync(at('taken'), 'utf8'), 'mine');
  await succeeds('export', at('taken'), '--force');

  const lines = ['dump k', 'restore k 0 x', 'migrate h 1 k 0 1', 'sync', 'psync ? -1'];
  for (const [name = '', ...words] of [...lines, 'replicaof h 1', 'slaveof h 1'].map((line) =>
    line.split(' '),
  ))
    await assert.rejects(
      cluster.client.call(name, ...words),
      /cluster import or leto-cluster export/,
    );
});

test('export and import fail if they cannot move Redis functions, but --skip-unsupported leaves them out with a warning', {
  skip,
}, async (t) => {
  const { succeeds, fails, cluster } = await startProgram(t, '-n', '1');
  const old = await startRedis(t, '--rename-command', 'FUNCTION', '');
  const code = "#!lua name=shop\nredis.register_function('one', function() return 1 end)";
  await cluster.client.function('LOAD', code);
  await cluster.client.xadd('events', '5-1', 'f', 'v');
  await fails(/can't move function libraries.*"shop".* was not changed/, 'export', old.url);
  assert.equal(await old.client.dbsize(), '0');
  const { stderr } = await succeeds('export', old.url, '--skip-unsupported');
  assert.match(stderr, /left out function libraries.*\n.* streams have no counters/);
  assert.deepEqual(await old.client.xrange('events', '-', '+'), [['5-1', ['f', 'v']]]);

  const secretive = await startRedis(t);
  await secretive.client.set('a', '1');
  await secretive.client.function('LOAD', code);
  await secretive.client.acl('SETUSER', 'default', '-function');
  await fails(/can't move functions.*--skip-unsupported/, 'import', secretive.url, '--force');
  await succeeds('import', secretive.url, '--force', '--skip-unsupported');
  assert.equal(await cluster.client.get('a'), '1');
});

test('import and export log in as an ACL user over TLS and never print the password', {
  skip: skip || (await lacksTls()),
}, async (t) => {
  const { program, succeeds, fails, cluster } = await startProgram(t, '-n', '1');
  const { cert, key, ca } = await (await Authority.create(t)).sign('localhost');
  const port = await reservePorts(1);
  const files = ['--tls-cert-file', cert, '--tls-key-file', key, '--tls-ca-cert-file', ca];
  const redis = await startRedis(t, '--tls-port', `${port}`, ...files);
  await redis.client.acl('SETUSER', 'mover', 'on', '>horse', '~*', '+@all', '-@dangerous');
  await redis.client.set('greeting', 'hello');
  const url = `rediss://mover@localhost:${port}`;
  const tls = ['--redis-tls-cert', cert, '--redis-tls-key', key, '--redis-tls-ca', ca];
  const file = join(program.home, 'password');
  const login = ['--redis-password-file', file];
  writeFileSync(file, 'horses\n', { mode: 0o600 });
  const refusals = [
    await fails(/the user or the password is wrong/, 'import', url, ...tls, ...login),
    await fails(/shows in ps/, 'import', url.replace('@', ':horse@'), ...tls),
    await fails(/certificate/, 'import', url, ...login),
    await fails(/certificate/, 'import', url.replace('localhost', '127.0.0.1'), ...tls, ...login),
  ];
  assert.doesNotMatch(JSON.stringify(refusals), /horse/);
  writeFileSync(file, 'horse\n');
  await succeeds('import', url, ...tls, ...login);
  assert.equal(await cluster.client.get('greeting'), 'hello');

  await cluster.client.set('greeting', 'bye');
  await succeeds('export', url, '--force', ...tls, ...login);
  assert.equal(await redis.client.get('greeting'), 'bye');
  setVariable(t, 'REDISCLI_AUTH', 'horse');
  await succeeds('export', url, '--force', ...tls);
});

test('an interrupted import reports an incomplete copy and can be rerun with --force', {
  skip,
}, async (t) => {
  const { program, succeeds, cluster } = await startProgram(t, '-n', '1');
  const redis = await startRedis(t, '--enable-debug-command', 'yes');
  await redis.client.call('debug', 'populate', 20_000);
  const endings = {
    interrupted: (child: ReturnType<typeof program.start>) => child.kill('SIGINT'),
    'was lost': () => cluster.client.call('CLIENT', 'KILL', 'TYPE', 'normal'),
  };
  for (const [reason, end] of Object.entries(endings)) {
    await cluster.client.flushall();
    // Slow the disk: each of the import's twenty or more batches waits for a sync, so it cannot
    // finish before it is interrupted.
    await succeeds('disk', 'n1', 'slow', '500');
    const child = program.start('import', redis.url, '--force');
    const stderr = child.stderr?.toArray();
    await until(async () => Number(await cluster.client.dbsize()) > 0);
    await end(child);
    const remains = `${reason}; the cluster holds an incomplete copy: \\d+ keys .* --force`;
    assert.match(String(await stderr), new RegExp(remains));
    assert.notEqual(await program.ended(child), 0);
    await succeeds('disk', 'n1', 'ok');
  }
  await succeeds('import', redis.url, '--force');
  assert.equal(await cluster.client.dbsize(), '20000');
});
