import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { SleepMeter } from '../../../src/node/platform/index.ts';

test('no sleep is measured while the host is awake, however the uptime is rounded', async () => {
  const meter = new SleepMeter();
  for (let count = 0; count < 30; count += 1) {
    await sleep(1);
    assert.equal(meter.take(), 0);
  }
});

test('time that the monotonic clock has missed is measured once, on Linux', (t) => {
  const meter = new SleepMeter();
  const now = performance.now.bind(performance);
  t.mock.method(performance, 'now', () => now() - 600_000);
  const minutes = [meter.take(), meter.take()].map((ms) => Math.round(ms / 60_000));
  assert.deepEqual(minutes, [process.platform === 'linux' ? 10 : 0, 0]);
});
