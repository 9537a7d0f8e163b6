import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SyncTimes } from '../../../src/core/telemetry/sync-times.ts';

test('the p99 of disk sync times is null before the first disk write', () => {
  assert.equal(new SyncTimes().p99Ms, null);
});

test('the p99 of 100 disk syncs that took 1 to 100 ms is 99 ms', () => {
  const times = new SyncTimes();
  for (let ms = 100; ms >= 1; ms -= 1) times.add(ms);
  assert.equal(times.p99Ms, 99);
});

test('the p99 of disk sync times covers the latest 128 writes, and is rounded to 0.1 ms', () => {
  const times = new SyncTimes();
  for (let write = 0; write < 100; write += 1) times.add(1000);
  for (let write = 0; write < 128; write += 1) times.add(0.26);
  assert.equal(times.p99Ms, 0.3);
  assert.equal(times.count, 228);
});
