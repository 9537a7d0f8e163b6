import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/limits.ts';
import { memoryBudget } from '../../../src/core/control/setup/memory-budget.ts';
import { defaultRaftOptions } from '../../../src/core/raft/index.ts';

const gibibyte = 1024 ** 3;

test("a node's total memory budget is the sum of its budgets for stored values, the Raft log and client connections", () => {
  const { valueBytes, logBytes, clientBytes, totalBytes } = memoryBudget(gibibyte / 2);
  assert.deepEqual([valueBytes, logBytes, clientBytes], [gibibyte / 2, gibibyte, gibibyte / 2]);
  assert.equal(totalBytes, 2 * gibibyte);
});

test("the Raft log's memory budget is larger than the log size that triggers a snapshot", () => {
  // The memory limit is checked before the writes in flight are applied, so the stored values can exceed it by this
  // much.
  const onTheWay = defaultRaftOptions.uncommittedBytesMax + valueBytesMax;
  for (const maxMemoryBytes of [1, gibibyte / 8, gibibyte / 4, gibibyte, 64 * gibibyte]) {
    const dueBytes = maxMemoryBytes + onTheWay + defaultRaftOptions.trailingBytesMax;
    assert.ok(memoryBudget(maxMemoryBytes).logBytes > dueBytes, `${maxMemoryBytes}`);
  }
});
