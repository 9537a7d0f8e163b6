/** Tests that faults end in a simulated cluster as they do between real nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DiskFault } from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import { noMembers, VirtualNode } from '../../../src/engines/world/virtual-node.ts';

const hang: DiskFault = { type: 'slow', delayMs: 60_000 };

/** Returns a single node whose disk holds a write, and that write. */
function withHeldWrite() {
  const world = createWorld({ nodes: 1 });
  world.advance(1000);
  world.act({ type: 'disk', target: 'n1', fault: hang });
  const write = world.request('n1', 'SET a 1');
  world.advance(1000);
  return { world, write };
}

function keysOf(world: World, node: string): string[] {
  return world.ask({ type: 'keys', node, prefix: '', max: 10 }).pairs.map(({ key }) => key);
}

for (const fault of [{ type: 'ok' }, { type: 'lying' }, hang] as const)
  test(`a write that a slow disk holds completes as soon as the disk is set to ${fault.type}`, () => {
    const { world, write } = withHeldWrite();
    world.act({ type: 'disk', target: 'n1', fault });
    world.advance(5);
    assert.equal(write.state, 'done');
  });

for (const type of ['full', 'failing'] as const)
  test(`a write that a slow disk holds fails and is not stored when the disk is set to ${type}`, () => {
    const { world } = withHeldWrite();
    world.act({ type: 'disk', target: 'n1', fault: { type } });
    assert.equal(world.view.nodes[0]?.state, 'dead');
    world.act({ type: 'disk', target: 'n1', fault: { type: 'ok' } });
    world.act({ type: 'restart', target: 'n1' });
    world.advance(2000);
    assert.deepEqual(keysOf(world, 'n1'), []);
  });

test('a leader sends the snapshot that its slow disk was reading as soon as the disk is repaired', () => {
  const world = createWorld({ logTail: false });
  world.advance(2000);
  const [leader = '', follower = ''] = ['leader', 'follower'].map(
    (role) => world.view.nodes.find(({ report }) => report?.role === role)?.id,
  );
  world.act({ type: 'kill', target: follower });
  world.request('leader', 'SET a 1');
  world.advance(200);
  world.act({ type: 'snapshot', target: 'leader' });
  world.advance(200);
  world.act({ type: 'disk', target: leader, fault: hang });
  world.act({ type: 'restart', target: follower });
  world.advance(1000);
  assert.deepEqual(keysOf(world, follower), []);
  world.act({ type: 'disk', target: leader, fault: { type: 'ok' } });
  world.advance(200);
  assert.deepEqual(keysOf(world, follower), ['a']);
});

test('after a slow link is healed, new messages do not wait for the delayed ones', () => {
  const world = createWorld({ nodes: 2 });
  world.advance(2000);
  const slow = { oneWay: false, drop: 0, delayMs: 10_000, jitterMs: 0 };
  world.act({ type: 'link', from: 'n1', to: 'n2', ...slow });
  world.advance(100);
  world.act({ type: 'heal' });
  const write = world.request('leader', 'SET a 1');
  world.advance(200);
  assert.equal(write.state, 'done');
});

test('a paused node that is killed and restarted runs again, without the requests that waited for it', () => {
  const world = createWorld({ nodes: 1 });
  world.advance(1000);
  world.act({ type: 'pause', target: 'n1' });
  world.request('n1', 'SET before 1');
  world.advance(100);
  world.act({ type: 'kill', target: 'n1' });
  world.act({ type: 'restart', target: 'n1' });
  world.advance(1000);
  const write = world.request('n1', 'SET after 1');
  world.advance(200);
  assert.deepEqual(
    [world.view.nodes[0]?.state, write.state, keysOf(world, 'n1')],
    ['running', 'done', ['after']],
  );
});

test('a simulated node keeps nothing but its disk when it dies', () => {
  const node = new VirtualNode(0, noMembers);
  const fresh = { ...node };
  Object.assign(node, { replica: {}, busyUntilMs: 500, tickAtMs: 100, hasMore: true });
  node.offer({ type: 'tick' });
  node.die();
  assert.deepEqual({ ...node }, { ...fresh, incarnation: 1 });
  assert.deepEqual([node.hasInput, node.offer({ type: 'tick' })], [false, true]);
});
