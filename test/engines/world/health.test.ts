/**
 * Tests how the health of members affects a cluster's status, membership changes and choice of the
 * next leader.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { integerReply } from '../../../src/core/base/index.ts';
import { type Intent, toStatus } from '../../../src/core/control/index.ts';
import {
  createWorld,
  replayWorld,
  type World,
  type WorldOptions,
} from '../../../src/engines/world/index.ts';
import { statusTable } from '../../../src/programs/cli/cluster/verbs/status-table.ts';

const statusOf = (world: World) => toStatus(world.view, world.nowMs);
const votersOf = (world: World) => world.view.nodes[0]?.report?.voters;
const warningsOf = ({ view }: World) =>
  view.events.filter(({ event }) => event === 'warned').map(({ text }) => text);
const link = { type: 'link', oneWay: true, drop: 0, delayMs: 0, jitterMs: 0 } as const;
const hang = (target: string): Intent => ({
  type: 'disk',
  target,
  fault: { type: 'slow', delayMs: 60_000 },
});

/** Returns a simulated cluster whose leader is n1. */
function worldLedByN1(options: WorldOptions = {}): World {
  const world = createWorld(options);
  world.advance(2000);
  if (statusOf(world).leader !== 'n1') world.act({ type: 'transfer', target: 'n1' });
  world.advance(1000);
  return world;
}

function ask(world: World, node: string, command: string, thenMs: number) {
  const request = world.request(node, command);
  world.advance(thenMs);
  return request;
}

/** Returns a simulated cluster in which n3 is dead and will need a snapshot of many chunks to catch up. */
function withSnapshotForN3(): World {
  const world = worldLedByN1({ logTail: false });
  world.act({ type: 'kill', target: 'n3' });
  for (let key = 0; key < 20; key += 1)
    ask(world, 'n1', `EVAL "redis.call('set',KEYS[1],('x'):rep(1e5))" 1 k${key}`, 50);
  world.act({ type: 'snapshot', target: 'n1' });
  world.advance(500);
  return world;
}

test("the cluster's status reports ready: false while a follower's disk hangs", () => {
  const world = worldLedByN1();
  world.act(hang('n3'));
  ask(world, 'n1', 'SET a 1', 1000);
  const status = statusOf(world);
  assert.equal(status.ready, false);
  assert.deepEqual(
    status.nodes.map(({ unhealthy }) => unhealthy),
    [undefined, undefined, 'slowDisk'],
  );
  assert.match(statusTable(status), /serving, 2 of 3 nodes; slow disk on n3/);
  world.act({ type: 'kill', target: 'n2' });
  assert.match(statusTable(statusOf(world)), /1 of 3 nodes healthy: writes wait/);
});

test("the cluster's status reports ready: false while a follower's replies to the leader are dropped", () => {
  const world = worldLedByN1();
  world.act({ ...link, from: 'n3', to: 'n1', drop: 1 });
  world.advance(1000);
  assert.equal(statusOf(world).ready, false);
  assert.match(statusTable(statusOf(world)), /\nn3 is out of touch with the others\n/);
});

for (const [fault, intent, cause] of [
  ['hangs', hang('n3'), /n3 is behind or not completing writes/],
  ['is full', { type: 'disk', target: 'n3', fault: { type: 'full' } }, /n3 is not answering/],
] as const) {
  test(`a three-node cluster refuses to remove one follower while the other follower's disk ${fault}`, () => {
    const world = worldLedByN1();
    world.act(intent);
    world.act({ type: 'remove', target: 'n2' });
    world.advance(5500);
    assert.match(warningsOf(world).join(), cause);
    assert.deepEqual(votersOf(world), ['n1', 'n2', 'n3']);
    assert.equal(ask(world, 'n1', 'SET a 1', 100).state, 'done');
  });
}

test("the cluster refuses to remove a follower while the leader's disk hangs", () => {
  const world = worldLedByN1();
  world.act(hang('n1'));
  world.act({ type: 'remove', target: 'n2' });
  world.advance(5500);
  assert.match(warningsOf(world).join(), /n1 is behind or not completing writes/);
});

for (const [delayMs, writeCount] of [
  [700, 1],
  [2000, 30],
  [2600, 30],
  [4000, 1],
  [4500, 0],
] as const)
  test(`a follower can be removed while the other follower takes ${delayMs} ms for a write`, () => {
    const world = worldLedByN1();
    world.act({ type: 'disk', target: 'n3', fault: { type: 'slow', delayMs } });
    for (let writes = 0; writes < writeCount; writes += 1) ask(world, 'n1', 'INCR count', 200);
    world.act({ type: 'remove', target: 'n2' });
    world.advance(15_000);
    assert.deepEqual([votersOf(world), warningsOf(world)], [['n1', 'n3'], []]);
    assert.equal(ask(world, 'n1', 'SET a 1', 5000).state, 'done');
  });

test('a removal is refused if a needed disk makes progress, but takes longer for a write than a request may', () => {
  const world = worldLedByN1();
  world.act({ type: 'disk', target: 'n3', fault: { type: 'slow', delayMs: 5500 } });
  ask(world, 'n1', 'SET a 1', 3000);
  world.act({ type: 'remove', target: 'n2' });
  world.advance(15_000);
  assert.match(warningsOf(world).join(), /n3 is behind or not completing writes/);
});

test('an add whose promotion is refused says that it has left a learner', () => {
  const world = worldLedByN1();
  world.act({ type: 'kill', target: 'n3' });
  world.act({ type: 'disk', target: 'n2', fault: { type: 'slow', delayMs: 7000 } });
  world.act({ type: 'add', learner: false });
  world.advance(20_000);
  assert.match(
    warningsOf(world).join(),
    /n4 was added, but only as a learner: .*; promote it once/,
  );
  assert.deepEqual(world.view.nodes[0]?.report?.learners, ['n4']);
});

test('a voter can be removed from the cluster while its own disk hangs', () => {
  const world = worldLedByN1();
  world.act(hang('n3'));
  world.act({ type: 'remove', target: 'n3' });
  world.advance(500);
  assert.deepEqual(votersOf(world), ['n1', 'n2']);
  const { entries } = world.ask({ type: 'log', node: 'n1', from: null, to: null });
  assert.equal(
    entries.filter(({ command }) => command !== 'no-op').length,
    1,
    'the test adds no entry',
  );
});

for (const type of ['stop', 'remove'] as const)
  for (const deadMs of [0, 5000])
    test(`a request to ${type} the leader hands leadership to a live follower, not to one that died ${deadMs} ms earlier`, () => {
      const world = worldLedByN1({ nodes: 5 });
      world.act({ type: 'kill', target: 'n2' });
      world.advance(deadMs);
      world.act({ type, target: 'n1' });
      world.advance(200);
      assert.match(statusOf(world).leader ?? '', /n[345]/);
    });

test('a follower that waits for a snapshot is shown as catching up, and answers a read once it has caught up', () => {
  const world = withSnapshotForN3();
  world.act({ ...link, from: 'n1', to: 'n3', delayMs: 250 });
  world.act({ type: 'restart', target: 'n3' });
  world.advance(1200);
  assert.match(statusTable(statusOf(world)), /serving, 2 of 3 nodes\n.*\nn3 is catching up\n/s);
  assert.equal(ask(world, 'n3', 'STRLEN k1', 5000).state, 'done');
  assert.equal(statusOf(world).ready, true);
});

test('a follower answers a read although its slow disk has yet to store the new term', () => {
  const world = worldLedByN1();
  world.act({ type: 'disk', target: 'n3', fault: { type: 'slow', delayMs: 1500 } });
  world.act({ type: 'transfer', target: 'n2' });
  world.advance(800);
  assert.equal(ask(world, 'n3', 'GET a', 5000).state, 'done');
});

test('replaying an old saved simulation (format 4) still performs a node removal that is now refused as unsafe', () => {
  const world = worldLedByN1();
  world.act(hang('n3'));
  world.act({ type: 'remove', target: 'n2' });
  world.advance(1500);
  assert.deepEqual(votersOf(replayWorld({ ...world.recipe, version: 4 })), ['n1', 'n3']);
});

test('replaying an old saved simulation (format 6) still refuses a stream ID with a leading zero', () => {
  const world = worldLedByN1();
  ask(world, 'n1', 'XADD s 5-01 k v', 100);
  const lengths = [6, 7].map(
    (version) => ask(replayWorld({ ...world.recipe, version }), 'n1', 'XLEN s', 100).reply,
  );
  assert.deepEqual(lengths, [integerReply(0), integerReply(1)]);
});

test('a restarted follower on a slow link can serve a read during continuous writes', () => {
  const world = worldLedByN1();
  world.act({ type: 'kill', target: 'n3' });
  ask(world, 'n1', 'SET a 1', 100);
  world.act({ ...link, from: 'n1', to: 'n3', delayMs: 350, oneWay: false });
  world.act({ type: 'restart', target: 'n3' });
  world.advance(450);
  const read = world.request('n3', 'GET a');
  for (let writes = 0; writes < 200; writes += 1) ask(world, 'n1', 'INCR count', 20);
  assert.deepEqual([read.state, statusOf(world).ready], ['done', true]);
});

test("with CheckQuorum off, the cluster's status reports ready: true even if followers take longer than an election timeout to reply", () => {
  const world = worldLedByN1({ checkQuorum: false });
  for (const from of ['n2', 'n3']) world.act({ ...link, from, to: 'n1', delayMs: 700 });
  world.advance(3000);
  assert.equal(statusOf(world).ready, true);
});

test('leadership can be transferred while a write waits for a snapshot from the slow disk of the leader', () => {
  const world = withSnapshotForN3();
  world.act(hang('n1'));
  world.act({ type: 'restart', target: 'n3' });
  assert.equal(ask(world, 'n1', 'SET a 1', 1500).state, 'pending');
  world.act({ type: 'transfer', target: 'n2' });
  world.advance(500);
  assert.equal(statusOf(world).leader, 'n2');
});

test('an idle leader is replaced when its disk hangs and a follower needs a snapshot', () => {
  const world = withSnapshotForN3();
  ask(world, 'n1', 'SET a 1', 100);
  world.act(hang('n1'));
  world.act({ type: 'snapshot', target: 'n1' });
  world.act({ type: 'restart', target: 'n3' });
  world.advance(10_000);
  assert.equal(statusOf(world).leader, 'n2');
});
