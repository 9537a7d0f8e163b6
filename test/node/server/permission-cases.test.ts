/** Tests sequences of ACL changes and requests that the random episodes of the permission model draw rarely or never. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { type TestContext, test } from 'node:test';
import { replyTo } from './http-node.ts';
import { PermissionCluster, replyOf } from './permission-cluster.ts';
import { assertFields } from './test-client.ts';
import { settings, type TestNodeOptions } from './test-node.ts';

const behind = 'follower that is behind';
const loggedOut = /^closed$|^-NOAUTH/;
const callDenied = /ACL failure in script/;

/** A cluster whose user ann may do everything. */
async function setUp(t: TestContext, raft: TestNodeOptions['raft'] = {}) {
  const cluster = await PermissionCluster.start(t, raft);
  const change = (rules: string) => cluster.change([`acl setuser ann ${rules}`]);
  const logIn = async ({ node } = cluster.follower) => {
    const client = await node.connect(t);
    await client.check(['auth ann one', '+OK']);
    return client;
  };
  await cluster.enter('follower');
  await change('on >one ~* &* +@all');
  return { cluster, admin: cluster.leader.admin, change, logIn };
}

for (const [line, rules, publish] of [
  ['subscribe a:news', 'resetchannels &b:*', 'publish'],
  ['ssubscribe a:news', 'resetchannels &b:*', 'spublish'],
  ['psubscribe a:n*', 'resetchannels &a:*', 'publish'],
  ['monitor', null, 'publish'],
] as const)
  test(`a client hears nothing of "${line}" from the moment when it loses its access`, async (t) => {
    const { cluster, admin, logIn } = await setUp(t);
    const ann = await logIn(cluster.leader);
    await ann.check([line, /subscribe|OK/]);
    admin.send(rules ? `acl setuser ann ${rules}` : 'acl deluser ann', `${publish} a:news secret`);
    assert.doesNotMatch(await ann.closed(), /secret/);
  });

test('the leader refuses what a user was allowed only between two equal sets of rules', async (t) => {
  const { cluster, admin, change, logIn } = await setUp(t);
  await change('-set');
  const ann = await logIn();
  await ann.check(['incr n', 1]);
  await change('+@all');
  await cluster.enter(behind);
  await change('-set');
  await cluster.withCatchUp(() => ann.check(['set a 1', /^-NOPERM/]));
  await admin.check(['exists a', 0]);
});

test('the leader refuses a replaced password even if the permissions have changed too', async (t) => {
  const { cluster, admin, change, logIn } = await setUp(t);
  await cluster.enter(behind);
  await change('resetpass >two -del');
  const ann = await logIn();
  ann.send('set a 1');
  assert.match(String(await cluster.withCatchUp(() => replyOf(ann))), loggedOut);
  await admin.check(['exists a', 0]);
});

test('a stale follower gets no write past the leader for an anonymous client after "acl setuser default off"', async (t) => {
  const { cluster, admin } = await setUp(t);
  await cluster.enter(behind);
  await cluster.change(['acl setuser default off']);
  const anonymous = await cluster.follower.node.connect(t);
  anonymous.send('set a 1');
  assert.match(String(await cluster.withCatchUp(() => replyOf(anonymous))), loggedOut);
  await admin.check(['exists a', 0]);
  await (await cluster.follower.node.connect(t)).check(['get a', /^-NOAUTH/]);
});

test('a write in a pipeline is not forwarded under the login that the write before it had', async (t) => {
  const { cluster, admin, change } = await setUp(t);
  const client = await cluster.follower.node.connect(t);
  await client.check(['auth admin admin', '+OK'], ['incr n', 1]);
  await cluster.enter(behind);
  await change('-set');
  // The leader holds the first write, so that it is still on its way when the user changes.
  await admin.check(['client pause 60000 write', '+OK']);
  client.send('incr n');
  while ((await admin.info('info clients')).blocked_clients !== 1);
  client.send('auth ann one', 'set a 1');
  await cluster.follower.admin.check(['ping', '+PONG'], ['ping', '+PONG']);
  const replies = await cluster.withCatchUp(async () => {
    await admin.check(['client unpause', '+OK']);
    return client.values(3);
  });
  assert.match(String(replies), /^2,\+OK,-NOPERM/);
  await admin.check(['exists a', 0]);
});

test('a script in a transaction that waits for its node to catch up obeys the new rules', async (t) => {
  const { cluster, change, logIn } = await setUp(t);
  const ann = await logIn();
  await cluster.enter(behind);
  await change('resetkeys');
  await ann.check(['multi', '+OK'], ["eval_ro return(redis.call('get','a:secret')) 0", '+QUEUED']);
  await cluster.withCatchUp(() => ann.check(['exec', callDenied]));
});

test('a script that a follower runs as a read obeys the rules of its user', async (t) => {
  const { change, logIn } = await setUp(t);
  await change('resetkeys ~a:*');
  const ann = await logIn();
  await ann.check(
    ['raft follower readonly', '+OK'],
    ["eval return(redis.call('get','a:secret')) 0", 'secret'],
    ["eval return(redis.call('get','b:secret')) 0", callDenied],
  );
});

for (const [line, rule, mode] of [
  ['cluster failover', '-cluster|failover', 'moved'],
  ['sentinel failover test', '-sentinel|failover', 'proxy'],
  ['leave n2 force', '-leave', 'proxy'],
] as const)
  test(`the leader does not run a forwarded "${line}" whose permission was revoked`, async (t) => {
    const { cluster, admin, change, logIn } = await setUp(t);
    const ann = await logIn();
    await ann.check([`raft follower ${mode}`, '+OK']);
    await cluster.enter(behind);
    await change(rule);
    await cluster.withCatchUp(() => ann.check([line, /^-NOPERM/]));
    assertFields(await admin.info('info replication'), { role: 'master', connected_slaves: 2 });
  });

test('the leader does not run a forwarded CLIENT UNBLOCK whose permission was revoked', async (t) => {
  const { cluster, admin, change, logIn } = await setUp(t);
  const [ann, waiter] = [await logIn(), await logIn()];
  const id = await waiter.ask('client id');
  waiter.send('blpop jobs 0');
  while ((await admin.info('info clients')).blocked_clients !== 1);
  await cluster.enter(behind);
  await change('-client|unblock');
  await cluster.withCatchUp(() => ann.check([`client unblock ${id}`, /^-NOPERM/]));
  await admin.check(['rpush jobs job', 1]);
  assert.deepEqual(await waiter.value(), ['jobs', 'job']);
});

test('a write that CLIENT PAUSE holds does not run if its user loses the key meanwhile', async (t) => {
  const { cluster, admin, logIn } = await setUp(t);
  const ann = await logIn(cluster.leader);
  await admin.check(['client pause 60000 write', '+OK']);
  ann.send('set a 1');
  const headers = { expect: '100-continue', 'content-length': 0 };
  const address = { host: '127.0.0.1', port: cluster.leader.http.port, agent: false };
  const put = request({ ...address, method: 'PUT', path: '/db/a', auth: 'ann:one', headers });
  const reply = replyTo(put.end());
  await once(put, 'continue');
  await admin.check(['acl setuser ann resetkeys', '+OK'], ['client unpause', '+OK']);
  assert.equal((await reply).status, 403);
  assert.match(String(await ann.value()), /^-NOPERM/);
  await admin.check(['exists a', 0]);
});

test('a login with a replaced password ends when its node learns of the change from a snapshot', async (t) => {
  const { cluster, admin, change, logIn } = await setUp(t, { trailingBytesMax: 0 });
  await cluster.enter('cut-off follower');
  await change('resetpass >two');
  await admin.check(['snapshot', '+OK']);
  const late = await logIn();
  await cluster.catchUp();
  late.send('ping');
  assert.match(String(await replyOf(late)), loggedOut);
});

test('a login with a replaced password ends when its node learns of the change as the new leader', async (t) => {
  const { cluster, admin, logIn } = await setUp(t);
  const [old, other, next] = cluster.cluster.nodes;
  // The followers store the change, but would hear that it is committed only with the next heartbeat.
  await admin.check(['acl setuser ann resetpass >two', '+OK']);
  await old.stop();
  next.clock.advance(5);
  const late = await logIn();
  other.clock.advance(settings.electionTimeoutMsMin);
  await next.lead();
  late.send('ping');
  assert.match(String(await replyOf(late)), loggedOut);
});
