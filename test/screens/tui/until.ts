import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';

const roundsMax = 12_000;
const roundMs = 5;

/** Waits until the condition holds. On timeout, fails with the text that `describe` returns. */
export async function until(condition: () => boolean, describe: () => string): Promise<void> {
  for (let round = 0; round < roundsMax; round += 1) {
    if (condition()) return;
    await delay(roundMs);
  }
  assert.fail(`condition not met: ${condition}; state:\n${describe()}`);
}
