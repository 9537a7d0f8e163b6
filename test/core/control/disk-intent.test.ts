import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkDiskIntent, type DiskFault } from '../../../src/core/control/index.ts';

const check = (fault: DiskFault) => checkDiskIntent({ type: 'disk', target: 'n1', fault });

test('a simulated disk can be set to ok, full, failing, slow or lying (pretending to sync)', () => {
  for (const type of ['ok', 'full', 'failing', 'lying'] as const) check({ type });
  for (const delayMs of [0, 0.5, 60_000]) check({ type: 'slow', delayMs });
});

test('a slow-disk delay that is negative, above 60 s or NaN is rejected', () => {
  for (const delayMs of [-1, 60_001, Number.NaN]) {
    const expected = { code: 'LETO_BAD_OPTION', message: /the delay is .*; it must be from 0 to/ };
    assert.throws(() => check({ type: 'slow', delayMs }), expected);
  }
});

test('an unknown disk fault type is rejected', () => {
  for (const type of ['burning', 'toString']) {
    const expected = {
      code: 'LETO_BAD_OPTION',
      message: /type is one of ok, slow, full, failing, lying/,
    };
    assert.throws(() => check({ type } as unknown as DiskFault), expected);
  }
});
