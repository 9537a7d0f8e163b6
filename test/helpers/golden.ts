/**
 * Compares output with a golden file (a recorded copy). A failure shows the diff and how to update
 * the file.
 */

import assert from 'node:assert/strict';

/**
 * Asserts that `actual` deeply equals `golden`, and appends `advice` to the diff on failure. Passing `advice` as the
 * assertion's message would hide the diff.
 */
export function assertGolden<T>(actual: T, golden: T, advice: string): void {
  try {
    assert.deepEqual(actual, golden);
  } catch (error) {
    assert.fail(`${(error as Error).message.trimEnd()}\n\n${advice}`);
  }
}

/** Returns the failure hint for a golden file that can be regenerated with `command`. */
export function acceptWith(command: string): string {
  return `If the change is intended, run this and review the diff: ${command}`;
}
