/**
 * Checks `Replica.hasEffects`, which says whether a replica has work for its node, such as messages to send or entries
 * to write. A real node skips `takeEffects` when it is false. The simulator always calls `takeEffects`, so it can check
 * that nothing would have been missed.
 */

import type { Effects } from '../../../../src/core/replica/index.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';

/**
 * Checks that a replica that reported no pending work really has none. The `hasMore` flag may be set, because a
 * snapshot that has become due can wait for the next heartbeat.
 */
export function checkNoEffects(node: SimNode, effects: Effects, appliedCount: number): void {
  const found = Object.entries(effects).find(([name, value]) =>
    Array.isArray(value) ? value.length > 0 : name !== 'hasMore' && value !== null,
  );
  const name = appliedCount > 0 ? 'committed entries' : found?.[0];
  if (name) violate('announced-effects', `${node.id} announced no effects, but has ${name}`);
}
