/**
 * Checks whether a history is linearizable. search.ts checks a single key, and smallest.ts shrinks a violation to a
 * small counterexample.
 */

import type { ByteString } from '../base/index.ts';
import { expiriesOf, withoutExpiries } from './expiries.ts';
import type { Operation } from './operation.ts';
import { type SearchBounds, search } from './search.ts';
import { smallestViolation } from './smallest.ts';

export type HistoryVerdict =
  | { readonly type: 'linearizable' }
  | {
      readonly type: 'NOT linearizable';
      readonly key: ByteString;
      /** The smallest set of operations that shows the violation. */
      readonly operations: readonly Operation[];
    }
  /** The search hit its limits on `keys`. All other keys are linearizable. */
  | { readonly type: 'unknown'; readonly keys: readonly ByteString[] };

/**
 * Checks a history for linearizability one key at a time, which is equivalent to checking it whole (Herlihy and Wing,
 * 1990). All keys must start out absent, and expire within their `Expiry` windows. `bounds` applies per key.
 */
export function judge(history: readonly Operation[], bounds: SearchBounds): HistoryVerdict {
  const unknown: ByteString[] = [];
  for (const [key, performed] of byKey(history)) {
    const operations = [...performed, ...expiriesOf(performed)];
    const { verdict } = search(operations, bounds);
    if (verdict === 'NOT linearizable') {
      const smallest = smallestViolation(operations, bounds.isOverdue);
      return { type: verdict, key, operations: withoutExpiries(smallest, performed) };
    }
    if (verdict === 'unknown') unknown.push(key);
  }
  return unknown.length > 0 ? { type: 'unknown', keys: unknown } : { type: 'linearizable' };
}

function byKey(history: readonly Operation[]): Map<ByteString, Operation[]> {
  const parts = new Map<ByteString, Operation[]>();
  for (const operation of history) {
    const part = parts.get(operation.key);
    if (part) part.push(operation);
    else parts.set(operation.key, [operation]);
  }
  return parts;
}
