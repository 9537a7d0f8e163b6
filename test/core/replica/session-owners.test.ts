/** A session's reply belongs to its user, even if its write was appended during the switch to a rule set with owners. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets, decodeCommand } from '../../../src/core/kv/index.ts';
import { Cluster } from '../raft/cluster.ts';
import { n1, n2, n3 } from '../raft/node.ts';
import { connection, ReplicaNode } from './replica-node.ts';

const session = { id: 'till', serial: 1, owner: 7 };
const small = 'set k v';
const large = `set k ${'v'.repeat(1000)}`;

/** Returns a cluster under the first rule set, whose leader is n1. */
function setUp() {
  const voters = [n1, n2, n3];
  const options = { commandBytesPerEntryMax: 40 };
  const cluster = new Cluster(
    voters.map((id) => new ReplicaNode({ id, voters, options, ruleSet: 1 })),
  );
  cluster.elect(n1);
  cluster.advance(100);
  const { leader } = cluster;
  const announce = (ruleSetMax: number | null) => {
    for (const peer of [n2, n3]) leader.replica.handle({ type: 'peerRuleSet', peer, ruleSetMax });
  };
  /** Appends a write that switches the rule set. Later writes do not repeat the switch, as after a disconnection. */
  const switchWith = (line: string) => {
    announce(allRuleSets.length);
    leader.send(connection(), line);
    cluster.collect();
    announce(null);
  };
  const assertOwned = () => {
    cluster.advance(500);
    for (const { replica } of cluster.members) {
      const owners = [...replica.machine.sessions.values()].map(({ owner }) => owner);
      assert.deepEqual(owners, [session.owner]);
    }
  };
  return { cluster, leader, switchWith, assertOwned };
}

for (const [size, line] of Object.entries({ small, large })) {
  test(`a ${size} write keeps its user while the switch is logged but not applied`, () => {
    const { leader, switchWith, assertOwned } = setUp();
    switchWith(small);
    leader.send(connection(), line, session);
    assertOwned();
  });
}

test('a write keeps its user behind a large write that switches and is partly applied', () => {
  const { leader, switchWith, assertOwned } = setUp();
  switchWith(large);
  leader.send(connection(), large, session);
  assertOwned();
});

test('a large write keeps its user and runs once if the switch comes between its parts', () => {
  const { cluster, leader, switchWith, assertOwned } = setUp();
  const text = 'v'.repeat(1000);
  leader.send(connection(), `append text ${text}`, session);
  cluster.collect();
  switchWith(small);
  assertOwned();
  for (const node of cluster.members) assert.equal(node.value('text'), text);
});

test("a new leader keeps the user behind its predecessor's switch", () => {
  const { cluster, switchWith, assertOwned } = setUp();
  switchWith(small);
  cluster.deliver(({ from }) => from === n1);
  cluster.isolate(n1);
  cluster.campaign(n2);
  while (cluster.deliver(({ type }) => type.includes('Vote')) > 0);
  const next = cluster.member(n2);
  assert.ok(next.state.leadership);
  assert.equal(next.replica.machine.keyspace.rules.number, 1);
  next.send(connection(), small, session);
  cluster.heal();
  assertOwned();
});

test('after a switch was overwritten, entries name no user, so that older releases can read them', () => {
  const { cluster, leader, switchWith } = setUp();
  cluster.isolate(n1);
  switchWith(small);
  leader.send(connection(), small, session);
  cluster.elect(n2);
  cluster.heal();
  cluster.advance(200);
  cluster.elect(n1);
  leader.send(connection(), small, session);
  const { log } = leader.state;
  const entry = log.entryAt(log.lastIndex);
  assert.ok(entry?.kind === 'command');
  assert.deepEqual(decodeCommand(entry.data).session, { id: 'till', serial: 1 });
});
