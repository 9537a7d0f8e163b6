/** Tests the timing and the limits of the simulated network, and the queue that orders its events. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import type { Message } from '../../../src/core/raft/index.ts';
import { EventQueue } from '../../../src/engines/world/event-queue.ts';
import { Links } from '../../../src/engines/world/links.ts';
import { noMembers, VirtualNode } from '../../../src/engines/world/virtual-node.ts';

const [n1, n2] = [new VirtualNode(0, noMembers), new VirtualNode(1, noMembers)];
const message = { from: n1.id, to: n2.id } as Message;
const healthy = { from: n1.id, to: n2.id, cut: false, drop: 0, delayMs: 0, jitterMs: 0 };

function sendMany(fault: Partial<typeof healthy>, intervalMs: number) {
  const links = new Links(1, [9, 12], true);
  links.setFaults([{ ...healthy, ...fault }]);
  return {
    links,
    flights: Array.from({ length: 400 }, (_, at) => links.send(message, n1, n2, at * intervalMs)),
  };
}

test('a simulated message takes its latency plus the delay and jitter of its link, and only jitter reorders', () => {
  const tookMs = (fault: object) =>
    new Set(
      sendMany(fault, 10).flights.map(({ sentAtMs, dueAtMs }) => Math.floor(dueAtMs - sentAtMs)),
    );
  assert.deepEqual(tookMs({}), new Set([9, 10, 11]));
  assert.deepEqual(tookMs({ delayMs: 100, jitterMs: 2 }), new Set([109, 110, 111, 112, 113]));
  const isInOrder = (fault: object) =>
    sendMany(fault, 1).flights.every(
      ({ dueAtMs }, at, all) => dueAtMs >= (all[at - 1]?.dueAtMs ?? 0),
    );
  assert.deepEqual([isInOrder({ delayMs: 5 }), isInOrder({ jitterMs: 5 })], [true, false]);
});

test('a simulated link loses its share of messages, and a cut also loses those in flight, in its direction only', () => {
  const { links, flights } = sendMany({ drop: 0.25 }, 0);
  const lost = () => flights.filter(({ isLost }) => isLost).length;
  links.setFaults([{ ...healthy, from: n2.id, to: n1.id, cut: true }]);
  assert.ok(Math.abs(lost() - 100) < 30);
  links.setFaults([{ ...healthy, cut: true }]);
  assert.equal(lost(), 400);
});

test('a node that is not listening keeps 200 messages and one tick, and has room again once it has read them', () => {
  const node = new VirtualNode(0, noMembers);
  for (const _ of ['first', 'again']) {
    for (let count = 0; count < 210; count += 1) {
      assert.equal(node.offer({ type: 'message', message }), count < 200);
      assert.equal(node.offer({ type: 'tick' }), count < 1);
    }
    assert.equal(node.takeInbox().length, 201);
  }
});

test('events come in the order of a stable sort by time, also after some were brought forward', () => {
  const prng = new Prng(1);
  const queue = new EventQueue<null, 'event'>();
  const times = Array.from({ length: 100 }, () => prng.below(20));
  for (const [number, atMs] of times.entries()) queue.add(atMs, 'event', null, number);
  queue.bringForward(10, ({ detail }) => detail % 3 === 0);
  const moved = times.map((atMs, number) => ({
    number,
    atMs: number % 3 === 0 ? Math.min(atMs, 10) : atMs,
  }));
  for (const { number, atMs } of moved.sort((a, b) => a.atMs - b.atMs))
    assert.deepEqual([queue.nextAtMs, queue.take()?.detail], [atMs, number]);
  assert.equal(queue.nextAtMs, Infinity);
});
