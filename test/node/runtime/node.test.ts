/** Tests how a node's parts are wired together. The nodes run in this thread, with real disks and ports and a manual clock. */
import assert from 'node:assert/strict';
import { get } from 'node:https';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { okReply } from '../../../src/core/base/index.ts';
import type { TlsSettings } from '../../../src/core/control/index.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { probePort, toTlsDialOptions } from '../../../src/node/runtime/index.ts';
import { recover } from '../../../src/node/runtime/recover.ts';
import type { DiskClient } from '../../../src/node/storage/index.ts';
import { n1 } from '../../core/raft/node.ts';
import { stub } from '../../engines/cluster/fakes.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { ask, replyTo } from '../server/http-node.ts';
import { assertFields } from '../server/test-client.ts';
import { settings } from '../server/test-node.ts';
import { selfSigned } from '../transport/self-signed.ts';
import { watchTimers } from './stopped-time.ts';
import { openDisk, start, startPair } from './wired-nodes.ts';

test('a node logs its clients without their values, and counts their work in its status and metrics', async (t) => {
  const { node, client, lines, lead, latest, respPort, httpPort } = await start(t);
  assert.equal(node.isBlank, true);
  await lead();
  assert.deepEqual([node.isBlank, node.mayHaveLeft], [false, false]);
  for (const line of ['MSET a secret b secret', `get ${'k'.repeat(65)}`, 'secret'])
    await client.ask(line);
  const { raft_synced_writes: writes } = await client.info();
  const status = JSON.parse((await ask(httpPort, 'GET /status')).text);
  assertFields(status, { id: n1, role: 'leader', commitIndex: 2, respPort, httpPort });
  await until(() => latest('report')?.report.keys === 2);
  assertFields(
    { ...latest('report')?.report },
    { clients: 1, sessions: 0, usedBytes: 2 * (1 + 6 + 120) },
  );
  const { text } = await ask(httpPort, 'GET /metrics');
  assert.ok(Number(writes) >= 2);
  assert.match(text, new RegExp(`^leto_disk_sync_seconds_count ${writes}$`, 'm'));
  assert.match(text, /^leto_command_seconds_count 2$/m);
  const expected = [
    `connected from 127.0.0.1:${client.socket.localPort}`,
    'sent mset a',
    `sent get ${'k'.repeat(64)}...`,
    'sent an unknown command',
    'sent info',
    'disconnected',
  ];
  client.socket.end();
  await until(() => lines.length >= expected.length);
  assert.deepEqual(
    lines,
    expected.map((line) => `n1's client 1 ${line}`),
  );
});

test('a node tells its operator once when its password is overridden or clients stop needing one, and again at a reload', async (t) => {
  const { node, client, notices, lead, latest } = await start(t, { password: 'old' });
  const expect = (pattern: RegExp) => assert.match(notices.splice(0).join('\n'), pattern);
  await lead();
  node.protect({ password: 'new', tls: null });
  await client.check(['auth old', /^-WRONGPASS/], ['auth new', '+OK']);
  assert.deepEqual(
    [null, 'new'].map((password) => node.isUnprotectedWith({ password })),
    [true, false],
  );
  expect(/^$/);
  await client.ask('acl setuser default nopass');
  expect(/^open\n.*configpass.*\nhas users$/);
  await client.ask('acl setuser ann on');
  expect(/^$/);
  node.protect({ password: 'new', tls: null });
  expect(/^.*configpass.*$/);
  node.handle({ type: 'restoreDefaultUser', number: 7 });
  await until(() => latest('defaultUserRestored') !== undefined);
  assertFields({ ...latest('defaultUserRestored') }, { number: 7, isDone: true });
  node.protect({ password: null, tls: null });
  expect(/^clients now need no password.*$/);
});

test('a restarted node restores a snapshot of several chunks, and applies the log after it', async (t) => {
  const attach = openDisk(t);
  const before = await start(t, {}, attach);
  assert.deepEqual(before.notices, ['open']);
  await before.lead();
  await before.client.check(
    ["eval return(redis.call('append','a',('x'):rep(4e5))) 0", 400_000],
    ['snapshot', '+OK'],
    ['raft chunk 2 1', /,0$/],
    ['append a y', 400_001],
  );
  await before.node.stop();
  const { client, lead } = await start(t, {}, attach);
  await client.check(['raft reads local', '+OK'], ['strlen a', 400_000]);
  await lead();
  await client.check(['getrange a 399999 -1', 'xy']);
});

test('a node reports its requests and keys only while it is watched', async (t) => {
  const { node, client, lead, latest } = await start(t);
  const shown = () => JSON.stringify(latest('clientSide')?.change);
  await lead();
  await client.ask('set early 1');
  assert.equal(shown(), undefined);
  node.handle({ type: 'watch', level: 'changes' });
  assert.match(shown(), /early/);
  await client.ask('set late 1');
  await until(() => /late.*OK/.test(shown()));
  node.handle({ type: 'watch', level: 'none' });
  await client.ask('set last 1');
  assert.deepEqual(latest('clientSide')?.change, { requests: null, store: null });
});

test("standalone nodes learn each other's addresses and rule sets, pass on messages, and hand over at a stop", async (t) => {
  const { leader, follower } = await startPair(t);
  await follower.client.check([
    'set a 1',
    `-not leader, leader is n1 at 127.0.0.1:${leader.respPort}`,
  ]);
  assert.equal(
    (await ask(follower.httpPort, 'DELETE /db/a')).headers.location,
    `http://n1.example:${leader.httpPort}/db/a`,
  );
  await follower.client.check(['subscribe news', ['subscribe', 'news', 1]]);
  await leader.client.check(['set a 1', '+OK'], ['publish news hello', 0]);
  assert.deepEqual(await follower.client.value(), ['message', 'news', 'hello']);
  await follower.client.ask('reset');
  const info = await leader.client.info();
  assert.equal(info.raft_rule_set, info.raft_rule_set_max);
  assert.ok(Number(info.raft_messages_sent) >= 4);
  await until(
    async () =>
      (await leader.client.info()).raft_messages_sent ===
      (await follower.client.info()).raft_messages_received,
  );

  await leader.client.ask('quit');
  await leader.node.handOver();
  await follower.client.check(['incr a', 2]);
  await leader.node.stop();
  await until(() => follower.lines.includes('n2 lost its connection to n1'));
  await follower.client.check(['info replication', /connected_slaves:0/]);
});

test('a damaged snapshot is reported as such, even if reading its next chunk fails too', async () => {
  const disk = stub<DiskClient>({
    load: async () => ({ snapshot: { index: 1 } }),
    readSnapshotChunk: async (_index: number, number: number) =>
      number === 0
        ? { data: '\xff'.repeat(100), isLast: false }
        : assert.fail('the disk is closed'),
  });
  await assert.rejects(recover(disk), { name: 'LetoError' });
  // An unhandled rejection would fail the test now.
  await setImmediate();
});

test('a node that has removed itself knows that it has left', async (t) => {
  const { leader, follower } = await startPair(t);
  await leader.client.check(['leave n1 force', '+OK']);
  assert.deepEqual([leader.node.mayHaveLeft, follower.node.mayHaveLeft], [true, false]);
});

test('all three ports use TLS, and switch to renewed certificates', async (t) => {
  const [old, renewed] = [selfSigned(), selfSigned()];
  const { node, client, latest, respPort, httpPort } = await start(t, {
    tls: old,
    transport: 'tcp',
  });
  client.send('ping');
  await client.closed();
  const { host } = settings;
  // Do not let a probe give up.
  watchTimers(t, 2000);
  const portsOpenTo = async (identity: TlsSettings) => {
    const tls = toTlsDialOptions(identity);
    const attempts = await Promise.allSettled([
      endWithTest(t, ClientConnection.open({ host, port: respPort, tls }, 60_000)).then(
        async (connection) => assert.deepEqual(await connection.ask(['quit']), okReply),
      ),
      replyTo(
        get(`https://${host}:${httpPort}/status`, {
          ...identity,
          checkServerIdentity: () => undefined,
          agent: false,
        }),
      ),
      probePort({ host, port: latest('running')?.raftPort ?? 0 }, identity).then((kind) =>
        assert.equal(kind, 'raft'),
      ),
    ]);
    return attempts.filter(({ status }) => status === 'fulfilled').length;
  };
  assert.equal(await portsOpenTo(old), 3);
  node.protect({ password: null, tls: renewed });
  assert.equal(await portsOpenTo(renewed), 3);
  assert.equal(await portsOpenTo({ ...old, ca: renewed.ca }), 0);
});

test('nopass leaves a node with a password unprotected only if the default user may use all keys or administer it', async (t) => {
  const { node, client, notices, lead } = await start(t, { password: 'sesame' });
  await lead();
  await client.check(
    ['auth sesame', '+OK'],
    ['acl setuser admin on >s +@all', '+OK'],
    ['auth admin s', '+OK'],
  );
  const narrow = ['-@all', '~* +ping +info', '~pub:* +get', '~pub:* +@all -@dangerous'];
  const wide = [
    '~* +@all -flushall',
    '%R~* +get',
    '(~** +set)',
    '+acl|setuser',
    '+raft',
    '+monitor',
    '+flushall|async',
  ];
  for (const rules of [...narrow, ...wide]) {
    await client.check(['acl setuser default reset on nopass', '+OK']);
    notices.length = 0;
    await client.check([`acl setuser default ${rules}`, '+OK']);
    assert.equal(node.isUnprotectedWith({ password: 'sesame' }), wide.includes(rules), rules);
    assert.equal(notices.includes('open'), wide.includes(rules), rules);
    assert.equal(node.isUnprotectedWith({ password: null }), true);
  }
});
