/** Tests the bug search in the `retries` and `snapshots` stages. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failureLines } from '../../../src/lab/harness/index.ts';
import { retryVariants, snapshotVariants } from './correct-snapshot-variants.ts';
import { caught } from './counted-nodes.ts';
import { retryBugs, snapshotBugs } from './planted-snapshot-bugs.ts';
import { assertPassesCleanly } from './search-checks.ts';

for (const [stage, bugs, variants] of [
  ['retries', retryBugs, retryVariants],
  ['snapshots', snapshotBugs, snapshotVariants],
] as const) {
  for (const [name, [rule, NodeClass]] of Object.entries(bugs)) {
    test(`the grader's ${stage} stage catches this bug and reports its cause: ${name}`, () => {
      const failure = caught(NodeClass, stage, 1)?.failure;
      assert.ok(failure);
      assert.match(failure.cause?.rule ?? '', rule, failureLines(failure).join('\n'));
    });
  }
  for (const [name, NodeClass] of Object.entries(variants)) {
    test(`the grader's ${stage} stage passes this correct Raft implementation without a warning: ${name}`, () => {
      assertPassesCleanly(NodeClass, stage);
    });
  }
}
