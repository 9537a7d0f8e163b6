/** Tests that events from all threads are released in order, even when some are late or lost. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { EventSequence, heldMax } from '../../../src/engines/cluster/watch/event-sequence.ts';

function newSequence(t: TestContext) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const released: number[] = [];
  const sequence = new EventSequence<{ order: number }>(({ order }) => released.push(order));
  return { released, sequence };
}

test('EventSequence delivers events in order even if one of them arrives five seconds late', (t) => {
  const { released, sequence } = newSequence(t);
  for (const order of [1, 3, 4]) sequence.add({ order });
  t.mock.timers.tick(5000);
  assert.deepEqual(released, [1]);
  sequence.add({ order: 2 });
  assert.deepEqual(released, [1, 2, 3, 4]);
});

test("EventSequence stops waiting for a worker thread's missing events 250 ms after the thread exits", async (t) => {
  const { released, sequence } = newSequence(t);
  for (const order of [1, 3, 5]) sequence.add({ order });
  sequence.threadEnded(3);
  t.mock.timers.tick(250);
  await nextTurn();
  assert.deepEqual(released, [1, 3]);
  t.mock.timers.tick(5000);
  await nextTurn();
  assert.deepEqual(released, [1, 3]);
  sequence.add({ order: 4 });
  assert.deepEqual(released, [1, 3, 4, 5]);
});

test('EventSequence still delivers a late event in order if it arrives exactly at the timeout', async (t) => {
  const { released, sequence } = newSequence(t);
  for (const order of [1, 3]) sequence.add({ order });
  t.mock.timers.tick(10_000);
  sequence.add({ order: 2 });
  await nextTurn();
  assert.deepEqual(released, [1, 2, 3]);
});

test('EventSequence stops waiting for a missing event after a timeout, and delivers the later ones', async (t) => {
  const { released, sequence } = newSequence(t);
  for (const order of [2, 4]) sequence.add({ order });
  const complete = sequence.complete();
  for (let gap = 0; gap < 2; gap += 1) {
    t.mock.timers.tick(10_000);
    await nextTurn();
  }
  await complete;
  assert.deepEqual(released, [2, 4]);
});

test('EventSequence stops waiting for a missing event when too many later events are queued', (t) => {
  const { released, sequence } = newSequence(t);
  for (let order = 2; order < heldMax + 2; order += 1) sequence.add({ order });
  assert.equal(released.length, 0);
  sequence.add({ order: heldMax + 3 });
  assert.deepEqual([released.length, released[0], released.at(-1)], [heldMax, 2, heldMax + 1]);
  sequence.add({ order: 1 });
  assert.equal(released.at(-1), 1);
});
