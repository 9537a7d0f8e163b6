/**
 * Tests ACL users on a cluster. test/product/redis/acl.slow.test.ts compares the replies with those
 * of Redis.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { HttpNode } from './http-node.js';
import { startElected } from './test-cluster.js';
import { startLeader } from './test-node.js';

const noKey = '-NOPERM this user has no permissions to access one of the keys used as arguments';
const scriptNoKey =
  "-ERR The user executing the script can't access at least one of the keys mentioned in the command arguments";

/** Three nodes that forward writes, with a user who may use the keys that begin with k. */
async function clusterWithAnn(t: TestContext) {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, follower] = nodes;
  const admin = await follower.connect(t);
  assert.equal(await admin.ask('acl setuser ann on >sesame ~k* &news* +@all'), '+OK');
  return { leader, follower, admin };
}

test('a follower checks ACLs before it forwards a command, and forwarding works with the default user disabled', async (t) => {
  const { follower, admin } = await clusterWithAnn(t);
  const ann = await follower.connect(t);
  assert.equal(await ann.ask('auth ann sesame'), '+OK');
  assert.equal(await admin.ask('acl setuser default off'), '+OK');
  assert.equal(await ann.ask('set k1 1'), '+OK');
  assert.equal(await ann.ask('set x 1'), noKey);
  assert.equal(
    await ann.ask('transaction 0 3 set x 1'),
    "-NOPERM this user has no permissions to run the 'transaction' command",
  );
  assert.equal(await ann.ask("eval return(redis.pcall('set','x','1')) 0"), scriptNoKey);
  assert.equal(await ann.ask("eval return(redis.pcall('get','k1')) 0"), '1');
  assert.deepEqual(await ann.ask('acl whoami'), 'ann');
  const stranger = await follower.connect(t);
  assert.equal(await stranger.ask('get k1'), '-NOAUTH Authentication required.');
});

test('an ACL change sent through a follower is enforced on that follower as soon as the client gets OK', async (t) => {
  const { follower, admin } = await clusterWithAnn(t);
  const ann = await follower.connect(t);
  assert.equal(await ann.ask('auth ann sesame'), '+OK');
  assert.equal(await admin.ask('acl setuser ann -get'), '+OK');
  assert.match(String(await ann.ask('get k1')), /^-NOPERM/);
  assert.equal(await admin.ask('acl deluser ann'), 1);
  assert.deepEqual(await admin.ask('acl users'), ['default']);
});

test('RAFT LOG shows neither user passwords nor the internal secret of the nodes', async (t) => {
  const { leader } = await clusterWithAnn(t);
  const client = await leader.connect(t);
  const { secret } = leader.replica.machine.keyspace.users;
  const log = JSON.stringify(await client.ask('raft log'));
  assert.match(log, /USER_SET ann on #/);
  assert.ok(secret.length > 0 && !log.includes(secret.slice(0, 16)) && !log.includes('sesame'));
});

test('the connections of a deleted user are closed, even if a user with that name is created immediately afterwards', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on nopass +@all ~*');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  admin.send('acl deluser ann', 'acl setuser ann on nopass +@all ~*');
  assert.deepEqual(await admin.values(2), [1, '+OK']);
  assert.equal(await ann.closed(), '');
  assert.equal(await admin.ask('ping'), '+PONG');
});

test('a subscriber is disconnected when its user loses permission for the channel', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on nopass +@all &news');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  await ann.ask('subscribe news');
  await admin.ask('acl setuser ann +get');
  assert.equal(await admin.ask('publish news x'), 1);
  await admin.ask('acl setuser ann resetchannels');
  await ann.closed();
});

test('EXEC returns NOPERM for a command whose permission was revoked after it was queued', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on nopass +@all ~*');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  ann.send('multi', 'set a 1', 'set b 2');
  await ann.values(3);
  await admin.ask('acl setuser ann resetkeys ~b');
  const replies = await ann.ask('exec');
  assert.ok(Array.isArray(replies));
  assert.match(String(replies[0]), /^-NOPERM ACLs rules changed between the moment /);
  assert.equal(replies[1], '+OK');
  assert.equal(await admin.ask('exists a b'), 1);
});

test('ACL LOG groups repeated denials and keeps at most 128 entries', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  await client.ask('acl setuser ann on nopass +@all -acl ~k');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  ann.send('get x', 'get x', ...Array.from({ length: 150 }, (_, at) => `get x${at}`));
  await ann.values(152);
  assert.equal(((await client.ask('acl log 1000')) as unknown[]).length, 128);
  assert.equal(await client.ask('acl log reset'), '+OK');
  ann.send('get x', 'get x');
  await ann.values(2);
  const [entry] = (await client.ask('acl log')) as [unknown[]];
  assert.deepEqual(entry.slice(0, 10), [
    ...['count', 2, 'reason', 'key', 'context', 'toplevel'],
    ...['object', 'x', 'username', 'ann'],
  ]);
});

test('HTTP requests have the permissions of their user', async (t) => {
  const node = await startLeader(t);
  const { port } = await HttpNode.start(t, node);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on >sesame +get ~k*');
  const get = async (key: string, credentials: string) => {
    const headers = { authorization: `Basic ${Buffer.from(credentials).toString('base64')}` };
    return (await fetch(`http://127.0.0.1:${port}/db/${key}`, { headers })).status;
  };
  assert.equal(await get('k', 'ann:sesame'), 404);
  assert.equal(await get('x', 'ann:sesame'), 403);
  assert.equal(await get('k', 'ann:open'), 401);
  assert.equal(await get('x', 'anybody:open'), 404);
});
