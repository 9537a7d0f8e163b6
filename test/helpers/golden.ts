/**
 * Compares output with a golden file (a recorded copy). A failure shows the diff and how to update
 * the file.
 */

import assert from 'node:assert/strict';

/** Asserts that `actual` deeply equals `golden`. Passing `advice` to `assert` itself would hide the difference. */
export function assertGolden<T>(actual: T, golden: T, advice: string): void {
  try {
    assert.deepEqual(actual, golden);
  } catch (error) {
    assert.fail(`${(error as Error).message.trimEnd()}\n\n${advice}`);
  }
}

/** Returns the advice for a golden that `command` rewrites. */
export function acceptWith(command: string): string {
  return `If the change is intended, run this and review the diff: ${command}`;
}
