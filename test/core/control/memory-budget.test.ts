import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/limits.js';
import { memoryBudget } from '../../../src/core/control/setup/memory-budget.js';
import { defaultRaftOptions } from '../../../src/core/raft/index.js';

const gibibyte = 1024 ** 3;

test('the value, log and client budgets add up to the total memory budget', () => {
  const { valueBytes, logBytes, clientBytes, totalBytes } = memoryBudget(gibibyte / 2);
  assert.deepEqual([valueBytes, logBytes, clientBytes], [gibibyte / 2, gibibyte, gibibyte / 2]);
  assert.equal(totalBytes, 2 * gibibyte);
});

test('the log budget exceeds the size at which a snapshot is due, so a full log cannot block writes forever', () => {
  // The limit on values is checked before in-flight writes are applied, so they can exceed it.
  const onTheWay = defaultRaftOptions.uncommittedBytesMax + valueBytesMax;
  for (const maxMemoryBytes of [1, gibibyte / 8, gibibyte / 4, gibibyte, 64 * gibibyte]) {
    const dueBytes = maxMemoryBytes + onTheWay + defaultRaftOptions.trailingBytesMax;
    assert.ok(memoryBudget(maxMemoryBytes).logBytes > dueBytes, `${maxMemoryBytes}`);
  }
});
