/** Tests how a follower logs in to the leader. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { nodeId } from '../../../src/core/raft/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { sha256 } from '../../../src/node/server/access/default-password.ts';
import { removedLoginMsMax } from '../../../src/node/server/access/peer-login.ts';
import { startElected } from './test-cluster.ts';
import { settings, type TestNode } from './test-node.ts';

const otherPassword = /^-NOAUTH the leader asks for a password that this node does not have/;

function introduce(node: TestNode, peer: TestNode, hash = peer.service.access.peers.tokenHash) {
  node.service.access.peers.peerConnected(peer.id, hash);
}

function reload(node: TestNode, password: string | null): void {
  Object.assign(node.service.settings, { password });
}

async function setUp(t: TestContext) {
  const cluster = await startElected(t, { settings: { follower: 'proxy', password: 'old' } });
  const [leader, other, follower] = cluster.nodes;
  const logIn = async (password: string, node = follower) => {
    const client = await node.connect(t);
    await client.check([`auth ${password}`, '+OK']);
    return client;
  };
  return { cluster, leader, other, follower, logIn };
}

for (const first of ['leader', 'follower'] as const)
  test(`a follower goes on forwarding when the ${first} gets a new password first`, async (t) => {
    const nodes = await setUp(t);
    const early = await nodes.logIn('old');
    await early.check(['incr n', 1]);
    reload(nodes[first], 'new');
    await early.check(['incr n', 2]);
    await (await nodes.logIn(first === 'leader' ? 'old' : 'new')).check(['incr n', 3]);
    const admin = await nodes.logIn(first === 'leader' ? 'new' : 'old', nodes.leader);
    await admin.check(['acl log', []]);
  });

test('a follower that logs in with its token is listed as the default user', async (t) => {
  const { leader, logIn } = await setUp(t);
  await (await logIn('old')).check(['incr n', 1]);
  await (await logIn('old', leader)).check(
    ['client list', / cmd=incr user=default /],
    ['client kill user default', 1],
  );
});

test('a follower falls back on the password if the leader does not know its token, and then on the token', async (t) => {
  const { leader, follower, logIn } = await setUp(t);
  introduce(leader, follower, sha256('the token before a restart'));
  await (await logIn('old')).check(['incr n', 1]);
  introduce(leader, follower);
  reload(leader, 'new');
  await (await logIn('old')).check(['incr n', 2]);
});

test("a follower without a password does not get its clients past the leader's, and says why", async (t) => {
  const { follower } = await setUp(t);
  reload(follower, null);
  await (await follower.connect(t)).check(['incr n', otherPassword]);
});

test('only the token of a member logs in as a node', async (t) => {
  const { leader, follower } = await setUp(t);
  const { peers } = follower.service.access;
  const token = peers.words()?.at(-1) ?? '';
  leader.service.access.peers.peerConnected(nodeId('removed'), sha256('its token'));
  const client = await leader.connect(t);
  for (const [name, password, reply] of [
    [' node', token, /^\+OK/],
    ['default', token, /^-WRONGPASS/],
    ...[peers.tokenHash, 'its token', 'old', ''].map(
      (wrong) => [' node', wrong, /^-WRONGPASS/] as const,
    ),
  ] as const) {
    client.write(encodeRequest(['auth', name, password]));
    assert.match(await client.line(), reply);
  }
});

test('the leader applies its rules to a follower that logs in with its token, because it has missed the first user', async (t) => {
  const { cluster, leader, follower, logIn } = await setUp(t);
  const client = await logIn('old');
  await client.check(['incr n', 1]);
  cluster.isolate(follower.id);
  await (await logIn('old', leader)).check(['acl setuser default -set', '+OK']);
  await client.check(['incr n', 2], ["eval redis.call('set','a',1) 0", /no permissions to run/]);
});

async function setUpWithUser(t: TestContext) {
  const nodes = await setUp(t);
  const client = await nodes.logIn('old');
  await client.check(['acl setuser ann on', '+OK']);
  const { secret } = nodes.leader.replica.machine.keyspace.users;
  const admits = (password: string) => nodes.leader.service.access.peers.accepts(password);
  return { ...nodes, client, secret, admits };
}

test('the secret in the log, which every backup holds, does not open the client port', async (t) => {
  const { client, secret, admits } = await setUpWithUser(t);
  await client.check(['incr n', 1]);
  assert.match(secret, /^[0-9a-f]{64}$/);
  assert.equal(admits(secret), false);
});

for (const hasUsers of [false, true])
  for (const next of ['follower', 'other'] as const) {
    const who = next === 'follower' ? 'its own node' : 'another node';
    test(`a forwarded write ${hasUsers ? 'with' : 'without'} ACL users is finished when ${who} becomes the leader`, async (t) => {
      const nodes = await setUp(t);
      const { cluster, leader, other, follower } = nodes;
      const client = await nodes.logIn('old');
      if (hasUsers) await client.check(['acl setuser ann on', '+OK']);
      await client.check(['incr n', 1]);
      const { lastIndex } = leader.replica.raftState.log;
      for (const node of [other, follower])
        await node.until(() => node.replica.raftState.log.lastIndex === lastIndex);
      cluster.isolate(leader.id);
      client.send('incr n');
      await leader.until(() => leader.replica.raftState.log.lastIndex > lastIndex);
      // A node that has just heard from the leader refuses its vote.
      (next === 'follower' ? other : follower).clock.advance(settings.electionTimeoutMsMin);
      await nodes[next].lead();
      assert.equal(await client.value(), 2);
    });
  }

test('a removed member can log in only for a short while', async (t) => {
  const { leader, follower, logIn, admits } = await setUpWithUser(t);
  const token = follower.service.access.peers.words()?.at(-1) ?? '';
  await (await logIn('old', leader)).check([`leave ${follower.id}`, '+OK']);
  assert.equal(admits(token), true);
  const laterMs = performance.now() + removedLoginMsMax;
  t.mock.method(performance, 'now', () => laterMs);
  assert.equal(admits(token), false);
});
