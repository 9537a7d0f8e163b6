/** The verbs that run, record, back up and copy a cluster, with one real node. */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ControlClient, LocalCluster } from '../../../src/engines/cluster/index.ts';
import { tools } from '../../../src/node/client/index.ts';
import { urlAccess } from '../../../src/programs/cli/cluster/verbs/export-access.ts';
import { backupMember } from '../../../src/programs/cli/shell/backup-member.ts';
import { eventually, fakeRedis, setVariable } from '../../engines/cluster/fakes.ts';
import { connectTo } from '../../helpers/load.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { programInProcess, serveToVerbs } from './in-process.ts';
import { PlainAuthority } from './plain-authority.ts';

test('`up` announces its cluster and records it, and `replay` and `report` read the recording', async (t) => {
  const program = programInProcess(t);
  const at = (name: string) => join(program.home, name);
  const up = program.start(
    'up',
    '-n',
    '1',
    '-p',
    '0',
    '--ready-file',
    at('ready'),
    '--record',
    at('run'),
  );
  atEnd(t, up.interrupt);
  await eventually(() => existsSync(at('ready')) || up.output.stderr);
  const { ready, nodes } = JSON.parse(readFileSync(at('ready'), 'utf8'));
  assert.deepEqual([ready, nodes.length], [true, 1]);
  await (await endWithTest(t, ControlClient.connect('default'))).down();
  const { code, stdout, stderr } = await up.ended;
  assert.deepEqual([code, stderr], [0, '']);
  assert.match(stdout, /n1 started\n.*cluster ready.*n1 stopped\n.*cluster stopped\n$/s);
  assert.deepEqual([readdirSync(program.home), existsSync(nodes[0].dataDir)], [['run'], false]);

  const events = await program.lines('replay', at('run'), '--json');
  assert.equal(JSON.parse(events.at(-1) ?? '').text, 'cluster stopped');
  assert.equal((await program.json('replay', at('run'), '--at', '0')).cluster, 'default');
  await program.fails(2, /--at is beyond the end/, 'replay', at('run'), '--json', '--at', '60m');
  await program.fails(2, /replay needs a terminal/, 'replay', at('run'));
  const write = ['report', at('run'), '--out', at('page')];
  writeFileSync(at('page'), 'mine');
  await program.fails(1, /exists already/, ...write);
  assert.deepEqual(await program.json(...write, '--force'), { out: at('page') });
  assert.match(readFileSync(at('page'), 'utf8'), /^<!doctype html>/i);
});

test('`export` and `import`, and `backup` and `restore`, bring back all keys and refuse the files of each other', async (t) => {
  const program = programInProcess(t);
  const at = (name: string) => join(program.home, name);
  const cluster = await endWithTest(t, LocalCluster.start({ nodes: 1, port: 0 }));
  await serveToVerbs(t, program.clustersHome, cluster);
  await cluster.waitForReady();
  const port = cluster.addresses()[0]?.port ?? 0;
  const client = connectTo(t, port);
  await client.connect();
  await client.pipeline().set('a', '1').select(3).set('b', '2', 'EX', 7200).exec();

  assert.deepEqual(await program.lines('export', at('copy')), [
    `exported 2 keys in 2 databases to ${at('copy')}`,
  ]);
  await program.fails(1, /exists already/, 'export', at('copy'));
  await program.fails(2, /belongs to the cluster itself/, 'export', `redis://127.0.0.1:${port}`);
  await client.del('b');
  assert.deepEqual(await program.lines('export', at('one')), [`exported 1 key to ${at('one')}`]);
  await program.fails(1, /is not empty: it holds 1 key;/, 'import', at('copy'));
  const imported = await program.json('import', at('copy'), '--force', '--join', `:${port}`);
  assert.deepEqual(imported, { keys: 2, databases: 2, libraries: 0, expired: 0, warnings: [] });
  assert.deepEqual([await client.get('b'), Math.round((await client.ttl('b')) / 3600)], ['2', 2]);

  const [wrote] = await program.lines('backup', at('backup'));
  const state = `the state at index ${cluster.status().nodes[0]?.snapshotIndex} of term 1`;
  assert.equal(wrote, `wrote ${at('backup')}: ${state}, ${statSync(at('backup')).size} bytes`);
  await program.fails(1, /exists/, 'backup', at('backup'));
  const target = ['--data-dir', at('data'), '-n', '2'];
  await program.fails(1, /is not a backup, but an export/, 'restore', at('copy'), ...target);
  await program.fails(1, /is a backup; use/, 'import', at('backup'));
  const [restored] = await program.lines('restore', at('backup'), ...target);
  assert.equal(
    restored?.split(', taken at ')[0],
    `restored 2 keys from ${at('backup')} to ${at('data')}: ${state}`,
  );
  assert.deepEqual(
    readdirSync(at('data'))
      .filter((name) => /^n\d/.test(name))
      .sort(),
    ['n1', 'n2'],
  );
  await program.fails(1, /holds a cluster already/, 'restore', at('backup'), ...target);
  await program.fails(
    2,
    /is not empty, and stress deletes data/,
    'stress',
    '--data-dir',
    at('data'),
  );
});

test('a backup waits for a slow snapshot, and starts over if a newer one replaces it', async (t) => {
  const snapshots = [
    new Error('UNCERTAIN'),
    new Error('nothing new to snapshot'),
    new Error('ERR full'),
  ];
  const chunks: Record<string, unknown> = {
    '7 0': ['old', 1, 0],
    '8 0': ['a', 2, 0],
    '8 1': ['b', 3, 1],
  };
  let index = 7;
  const member = await fakeRedis(t, (line) => {
    if (line === 'snapshot') return snapshots.shift();
    if (line === 'raft status') return { snapshotIndex: index++, snapshotTerm: 2 };
    return chunks[line.replace('raft chunk ', '')] ?? null;
  });
  const written: unknown[] = [];
  const backUp = () =>
    backupMember(
      { ...member, password: 'sesame', tls: null },
      {
        begin: async ({ index, term }) => void written.push([index, term]),
        add: async ({ data, checksum, isLast }) => void written.push([data, checksum, isLast]),
      },
      '1.0',
      tools.backup,
    );
  assert.equal((await backUp()).index, 8);
  assert.deepEqual(written, [
    [7, 2],
    ['old', 1, false],
    [8, 2],
    ['a', 2, false],
    ['b', 3, true],
  ]);
  assert.deepEqual(member.asked.slice(0, 4), [
    'auth sesame',
    'raft reads linearizable',
    'exists leto',
    'snapshot',
  ]);
  await assert.rejects(backUp(), /no backup was taken from \S+: ERR full$/);
});

test('the password for a Redis URL comes from a file or the environment, and its TLS options need rediss://', (t) => {
  const url = { host: 'db', port: 7, user: 'me', usesTls: false };
  const redisPasswordFile = join(temporaryFolder(t), 'password');
  writeFileSync(redisPasswordFile, 'filed', { mode: 0o600 });
  setVariable(t, 'REDISCLI_AUTH', 'inherited');
  const { label, user, password, tls } = urlAccess(url, {});
  assert.deepEqual([label, user, password, tls], ['redis://db:7', 'me', 'inherited', null]);
  assert.equal(urlAccess(url, { redisPasswordFile }).password, 'filed');
  const { cert, key, ca } = new PlainAuthority(t).sign('client');
  const secure = { ...url, usesTls: true };
  const files = { redisTlsCa: ca, redisTlsCert: cert, redisTlsKey: key };
  assert.equal(urlAccess(secure, files).tls?.servername, 'db');
  assert.equal(urlAccess({ ...secure, host: '::1' }, files).tls?.servername, undefined);
  assert.throws(() => urlAccess(url, { redisTlsCa: ca }), /need rediss:/);
  assert.throws(() => urlAccess(secure, { redisTlsCert: cert }), /need each other/);
  assert.throws(() => urlAccess(secure, { ...files, redisTlsCert: ca }), /must be a pair/);
});
