/** Reads what a store holds for a key: a string, or an object with a value and a deadline. */

import { digestOf, digestOfNumber } from '../hashing/digest.js';
import type { StoredValue, Value } from './store-snapshot.js';

/** The estimated memory of a collection without its parts. */
const collectionBytes = 400;

export function valueIn(stored: StoredValue): Value {
  return typeof stored === 'string' ? stored : stored.value;
}

export function bytesOf(value: Value): number {
  return typeof value === 'string' ? value.length : collectionBytes + value.usedBytes;
}

/** Returns the digest of a value and its deadline; 0 when there is none. */
export function digestOfStored(stored: StoredValue | undefined): number {
  if (typeof stored !== 'object') return stored === undefined ? 0 : digestOf(stored);
  const { value, deadline } = stored;
  const own = typeof value === 'string' ? digestOf(value) : value.digest + digestOf(value.type);
  return (deadline === null ? own : own + digestOfNumber(deadline.atMs)) | 0;
}

/** Returns the deadline in ms of log time. Null when there is none, or no value. */
export function deadlineIn(stored: StoredValue | undefined): number | null {
  return typeof stored === 'object' ? (stored.deadline?.atMs ?? null) : null;
}
