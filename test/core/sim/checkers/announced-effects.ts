/** Checks `Replica.hasEffects`. A real node does not take the effects when it is false, and the simulator always does. */

import type { Effects } from '../../../../src/core/replica/index.js';
import type { SimNode } from '../node.js';
import { violate } from '../violation.js';

/** `hasMore` may be set: a snapshot that has become due may as well begin with the next heartbeat. */
export function checkNoEffects(node: SimNode, effects: Effects, appliedCount: number): void {
  const found = Object.entries(effects).find(([name, value]) =>
    Array.isArray(value) ? value.length > 0 : name !== 'hasMore' && value !== null,
  );
  const name = appliedCount > 0 ? 'committed entries' : found?.[0];
  if (name) violate('announced-effects', `${node.id} announced no effects, but has ${name}`);
}
