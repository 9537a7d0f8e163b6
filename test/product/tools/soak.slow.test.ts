/** A short soak test on each transport. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TransportKind } from '../../../src/core/control/index.ts';
import { soak } from '../../../tools/soak/soak.ts';

for (const transport of ['message-port', 'tcp'] as TransportKind[]) {
  test(`${transport}: 50 kills at random moments lose no acknowledged write`, async () => {
    const { tally, missing, crashes } = await soak({ kills: 50, seed: 1, transport });
    assert.deepEqual(crashes, []);
    assert.deepEqual(missing, []);
    assert.ok(tally.acknowledged.size > 0);
  });
}
