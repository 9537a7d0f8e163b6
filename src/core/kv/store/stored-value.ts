/** Accessors for what the store holds under a key: a plain string, or an object with a value and an expiry time. */

import { digestOf, digestOfNumber } from '../hashing/digest.ts';
import type { StoredValue, Value } from './store-snapshot.ts';

/** The estimated memory of an empty collection. */
const collectionBytes = 400;

export function valueIn(stored: StoredValue): Value {
  return typeof stored === 'string' ? stored : stored.value;
}

export function bytesOf(value: Value): number {
  return typeof value === 'string' ? value.length : collectionBytes + value.totals.usedBytes;
}

/** Returns a checksum of a key's value and expiry time, or 0 for a missing key. */
export function digestOfStored(stored: StoredValue | undefined): number {
  if (typeof stored !== 'object') return stored === undefined ? 0 : digestOf(stored);
  const { value, deadline } = stored;
  const own =
    typeof value === 'string' ? digestOf(value) : value.totals.digest + digestOf(value.type);
  return (deadline === null ? own : own + digestOfNumber(deadline.atMs)) | 0;
}

/** Returns a key's expiry time in ms on the replicated clock, or null if the key is missing or never expires. */
export function deadlineIn(stored: StoredValue | undefined): number | null {
  return typeof stored === 'object' ? (stored.deadline?.atMs ?? null) : null;
}
