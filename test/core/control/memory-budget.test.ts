import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/limits.js';
import { memoryBudget } from '../../../src/core/control/setup/memory-budget.js';
import { defaultRaftOptions } from '../../../src/core/raft/index.js';

const gibibyte = 1024 ** 3;

test('the parts of the budget add up to all of it', () => {
  const { valueBytes, logBytes, clientBytes, totalBytes } = memoryBudget(gibibyte / 2);
  assert.deepEqual([valueBytes, logBytes, clientBytes], [gibibyte / 2, gibibyte, gibibyte / 2]);
  assert.equal(totalBytes, 2 * gibibyte);
});

test('the log has room until the next snapshot is due, so that it never refuses writes for good', () => {
  // The limit of the values is checked before what is on the way has arrived.
  const onTheWay = defaultRaftOptions.uncommittedBytesMax + valueBytesMax;
  for (const maxMemoryBytes of [1, gibibyte / 8, gibibyte / 4, gibibyte, 64 * gibibyte]) {
    const dueBytes = maxMemoryBytes + onTheWay + defaultRaftOptions.trailingBytesMax;
    assert.ok(memoryBudget(maxMemoryBytes).logBytes > dueBytes, `${maxMemoryBytes}`);
  }
});
