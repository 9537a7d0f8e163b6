import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clockText } from '../../../src/core/control/index.ts';
import { preciseText } from '../../../src/screens/report/report-page.ts';

test('clockText formats a time as h:mm:ss, and preciseText includes milliseconds', () => {
  assert.deepEqual([0, 34_999, 725_000, 3_723_000].map(clockText), [
    '0:00',
    '0:34',
    '12:05',
    '1:02:03',
  ]);
  assert.deepEqual([7, 34_210, 124_210].map(preciseText), ['0.007 s', '34.210 s', '2:04.210']);
});
