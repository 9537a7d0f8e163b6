import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ClusterClock } from '../../../src/core/control/index.ts';

/** Returns a clock of the given speed, driven by a fake real time that the test controls. */
function clockAt(speed: number) {
  const real = { ms: 12_345 };
  return { real, clock: ClusterClock.create(speed, () => real.ms) };
}

for (const { speed, passedMs } of [
  { speed: 1, passedMs: 1000 },
  { speed: 0.1, passedMs: 100 },
  { speed: 0.05, passedMs: 50 },
  { speed: 0, passedMs: 0 },
]) {
  test(`at speed ${speed}, the cluster clock advances by ${passedMs} ms for each second of real time`, () => {
    const { real, clock } = clockAt(speed);
    assert.equal(clock.nowMs, 0);
    real.ms += 1000;
    assert.equal(clock.nowMs, passedMs);
    real.ms += 1000;
    assert.equal(clock.nowMs, 2 * passedMs);
  });
}

test("the cluster's clock never goes backwards while it runs in slow motion", () => {
  const clock = ClusterClock.create(0.3, () => performance.now());
  let lastMs = clock.nowMs;
  for (let look = 0; look < 10_000; look += 1) {
    const { nowMs } = clock;
    assert.ok(nowMs >= lastMs);
    lastMs = nowMs;
  }
});

test('changing the speed of the clock does not make its time jump', () => {
  const { real, clock } = clockAt(1);
  real.ms += 1000;
  clock.setSpeed(0.1);
  assert.equal(clock.nowMs, 1000);
  assert.ok(!clock.isStopped);
  real.ms += 1000;
  assert.equal(clock.nowMs, 1100);
  clock.setSpeed(0);
  assert.ok(clock.isStopped);
  real.ms += 5000;
  assert.equal(clock.nowMs, 1100);
  clock.setSpeed(1);
  real.ms += 10;
  assert.equal(clock.nowMs, 1110);
});

test('a stopped clock can be moved forward but not back', () => {
  const { real, clock } = clockAt(0);
  clock.advanceTo(600.1);
  assert.equal(clock.nowMs, 600.1);
  clock.advanceTo(500);
  assert.equal(clock.nowMs, 600.1);
  clock.setSpeed(1);
  real.ms += 1;
  assert.equal(clock.nowMs, 601.1);
});

test('stopping or advancing a ClusterClock also affects another instance that uses the same shared memory', () => {
  const { real, clock } = clockAt(1);
  const other = new ClusterClock(clock.memory, () => real.ms);
  real.ms += 100;
  assert.equal(other.nowMs, 100);
  const known = other.changeCount;
  clock.setSpeed(0);
  assert.ok(other.isStopped);
  real.ms += 100;
  other.advanceTo(500);
  assert.equal(clock.nowMs, 500);
  clock.countChange();
  assert.equal(other.changeCount, known + 3);
});

test("slowing down the cluster's shared clock never turns it back, even if threads disagree on real time by 1 ms", () => {
  const { real, clock } = clockAt(1);
  const late = new ClusterClock(clock.memory, () => real.ms - 1);
  real.ms += 100;
  const before = late.nowMs;
  clock.setSpeed(0.5);
  assert.ok(late.nowMs >= before);
});

test('during a hang the clock stands still, and counts the time apart at each speed', () => {
  const { real, clock } = clockAt(1);
  real.ms += 100;
  clock.setHung(true);
  real.ms += 1000;
  clock.setSpeed(0.5);
  real.ms += 1000;
  assert.deepEqual([clock.nowMs, clock.isStopped, clock.hungMs], [100, false, 1500]);
  clock.setHung(false);
  real.ms += 100;
  assert.deepEqual([clock.nowMs, clock.hungMs], [150, 1500]);
});
