/** Tests that a write in a session runs once, even if its user or the rule set changes before the retry. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { startElected } from './test-cluster.ts';

/** A cluster that has the users blue and green, and switches its rule set with the next write. */
async function setUp(t: TestContext, at: number) {
  const { nodes } = await startElected(t, { ruleSet: 1, settings: { follower: 'proxy' } });
  const node = nodes[at] ?? assert.fail();
  const admin = await node.connect(t);
  const create = (name: string) => admin.ask(`acl setuser ${name} on >s ~* +@all`);
  const announce = (ruleSetMax: number) => {
    for (const { id: peer } of nodes.slice(1))
      nodes[0].replica.handle({ type: 'peerRuleSet', peer, ruleSetMax });
  };
  announce(1);
  for (const name of ['blue', 'green']) await create(name);
  announce(allRuleSets.length);
  const pay = async (name: string, serial: number, through = node) => {
    const client = await through.connect(t);
    if (name !== 'default') assert.equal(await client.ask(`auth ${name} s`), '+OK');
    await client.ask(`raft session till ${serial}`);
    return String(await client.ask('incrby balance 10'));
  };
  return { leader: nodes[0], node, admin, create, pay };
}

const withheld = /^-ERR another user/;

for (const [at, role] of ['leader', 'follower'].entries()) {
  test(`at the ${role}, the write that switches the rule set runs once, and only its user gets the reply`, async (t) => {
    const { leader, pay } = await setUp(t, at);
    assert.equal(leader.replica.machine.keyspace.rules.hasSessionOwners, false);
    assert.equal(await pay('blue', 1), '10');
    assert.equal(await pay('blue', 1, leader), '10');
    assert.match(await pay('default', 1, leader), withheld);
  });

  test(`at the ${role}, a retry under another or a recreated user does not run, and the session goes on`, async (t) => {
    const { admin, create, pay } = await setUp(t, at);
    await create('blue');
    assert.equal(await pay('blue', 1), '10');
    assert.match(await pay('green', 1), withheld);
    assert.equal(await pay('blue', 1), '10');
    await admin.ask('acl deluser blue');
    await create('blue');
    assert.match(await pay('blue', 1), withheld);
    assert.deepEqual([await pay('green', 2), await pay('green', 2)], ['20', '20']);
    assert.match(await pay('blue', 1), /stale session serial/);
  });
}

test('a forwarded session keeps its user when a follower of 0.7.0 repeats it without one', async (t) => {
  const { leader, node, pay } = await setUp(t, 1);
  const birth = leader.replica.machine.keyspace.users.get('blue')?.birth;
  const forwarder = await leader.connect(t);
  forwarder.write(encodeRequest(node.service.access.peers.words() ?? []));
  forwarder.send(`raft session till 1 ${birth}`, 'raft session till 1', 'incrby balance 10');
  assert.deepEqual(await forwarder.values(4), ['+OK', '+OK', '+OK', 10]);
  assert.equal(await pay('blue', 1), '10');
});

test('a write that follows its tag and then a login belongs to the new user', async (t) => {
  const { leader, pay } = await setUp(t, 0);
  const client = await leader.connect(t);
  await client.check(
    ['auth blue s', '+OK'],
    ['raft session till 1', '+OK'],
    ['auth green s', '+OK'],
    ['incrby balance 10', 10],
  );
  assert.match(await pay('blue', 1), withheld);
  assert.equal(await pay('green', 1), '10');
});
