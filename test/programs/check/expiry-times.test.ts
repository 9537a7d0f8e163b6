/** Tests the time window in which the checker allows, and requires, a key to expire. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Operation } from '../../../src/core/linearizability/index.ts';
import {
  type FaultChange,
  type SpeedChange,
  withExpiries,
} from '../../../src/programs/check/expiry-times.ts';
import { set } from '../../core/linearizability/operations.ts';

const msNs = 1e6;
const always: readonly SpeedChange[] = [{ fromNs: 0, speed: 1 }];

/**
 * Returns the time window in which a key with a TTL, written at 1 s, may expire. Other writes happen every 10 ms and
 * take 1 ms, except between `pauseFromMs` and `pauseToMs`.
 */
function expiryOf(
  ttlMs: number,
  speeds: readonly SpeedChange[] = always,
  [pauseFromMs, pauseToMs]: readonly [number, number] = [0, 0],
  changes: readonly FaultChange[] = [],
) {
  const times = Array.from({ length: 1000 }, (_, at) => 10 * at);
  const others = times
    .filter((ms) => ms < pauseFromMs || ms >= pauseToMs)
    .map((ms) => set(`v${ms}`, ms * msNs, (ms + 1) * msNs));
  const lock: Operation = { ...set('lock', 1000 * msNs, 1001 * msNs), ttlMs };
  const expiry = withExpiries([...others.toReversed(), lock], speeds, changes).at(-1)?.expiry;
  return { fromMs: (expiry?.fromNs ?? 0) / msNs, toMs: (expiry?.toNs ?? 0) / msNs };
}

test('the linearizability checker allows a key to expire up to 0.5 s early or 1 s late', () => {
  assert.deepEqual(expiryOf(2000), { fromMs: 2500, toMs: 4001 });
});

test('the linearizability checker allows a key to expire late if writes stalled during its TTL', () => {
  assert.deepEqual(expiryOf(2000, always, [2000, 5000]), { fromMs: 2500, toMs: 7011 });
});

test("the linearizability checker allows a key to expire late if the cluster's clock was slowed during its TTL", () => {
  const speeds = [
    ...always,
    { fromNs: 1500 * msNs, speed: 0.1 },
    { fromNs: 2500 * msNs, speed: 1 },
  ];
  const { fromMs, toMs } = expiryOf(2000, speeds);
  assert.equal(fromMs, 2500);
  assert.ok(toMs >= 5000 && toMs <= 5030, `${toMs}`);
});

test("the linearizability checker allows a key to expire early if the cluster's clock was under manual control during the TTL", () => {
  const stopped = { fromNs: 1500 * msNs, speed: 0 };
  assert.equal(expiryOf(2000, [...always, stopped]).fromMs, 1500);
  const before = { fromNs: 500 * msNs, speed: 0 };
  assert.equal(expiryOf(2000, [...always, before]).fromMs, 1000);
  assert.equal(expiryOf(2000, [...always, before, { fromNs: 600 * msNs, speed: 1 }]).fromMs, 2500);
});

test('the linearizability checker allows a key to expire late if fault injection was in progress during its TTL', () => {
  const changes = [{ fromNs: 2000 * msNs, toNs: 5000 * msNs }];
  assert.deepEqual(expiryOf(2000, always, [0, 0], changes), { fromMs: 2500, toMs: 7011 });
});

test('the linearizability checker does not require a key to expire if its TTL outlasts the test run', () => {
  assert.equal(expiryOf(20_000).toMs, 0);
});

test('a pause of 250 ms between writes, or a stop of the clock outside the TTL, does not widen the window of an expiry', () => {
  assert.equal(expiryOf(2000, always, [2000, 2240]).toMs, 4001);
  assert.equal(expiryOf(2000, always, [2000, 2250]).toMs, 4261);
  const stop = (fromMs: number, toMs: number) => [
    { fromNs: fromMs * msNs, speed: 0 },
    { fromNs: toMs * msNs, speed: 1 },
  ];
  assert.deepEqual(
    expiryOf(2000, [...always, ...stop(500, 1000), ...stop(4001, 5000)]),
    expiryOf(2000),
  );
  assert.equal(expiryOf(2000, [...always, ...stop(3001, 3101)]).toMs, 4101);
  assert.equal(
    expiryOf(2000, always, [0, 0], [{ fromNs: 3001 * msNs, toNs: 3101 * msNs }]).toMs,
    4101,
  );
});

test('a stop of the clock between two writes takes the whole time between them out of the TTL', () => {
  const brief = [
    { fromNs: 3003 * msNs, speed: 0 },
    { fromNs: 3005 * msNs, speed: 1 },
  ];
  assert.equal(expiryOf(2000, [...always, ...brief]).toMs, 4011);
});

test('a write without a TTL gets no time window', () => {
  assert.deepEqual(withExpiries([set('a', 1, 2)], always), [set('a', 1, 2)]);
});
