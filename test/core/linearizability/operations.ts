/** Shorthand for operations in tests; times are in nanoseconds, from start to end. */

import type { Operation } from '../../../src/core/linearizability/index.ts';

const nothing = { value: null, expected: null, result: null, key: 'k', ok: true, process: 0 };

export function get(result: string | null, startNs: number, endNs: number): Operation {
  return { ...nothing, op: 'get', result, startNs, endNs };
}

export function set(value: string, startNs: number, endNs: number): Operation {
  return { ...nothing, op: 'set', value, result: 'OK', startNs, endNs };
}

export function cas(
  expected: string | null,
  value: string,
  result: 'OK' | null,
  startNs: number,
  endNs: number,
): Operation {
  return { ...nothing, op: 'cas', expected, value, result, startNs, endNs };
}

export function del(result: string, startNs: number, endNs: number): Operation {
  return { ...nothing, op: 'del', result, startNs, endNs };
}

export function incr(result: string, startNs: number, endNs: number): Operation {
  return { ...nothing, op: 'incr', result, startNs, endNs };
}

export function append(value: string, result: string, startNs: number, endNs: number): Operation {
  return { ...nothing, op: 'append', value, result, startNs, endNs };
}

export function unknown(operation: Operation): Operation {
  return { ...operation, ok: null, result: null };
}

export function failed(operation: Operation): Operation {
  return { ...operation, ok: false, result: null };
}

export function on(key: string, operation: Operation): Operation {
  return { ...operation, key };
}

/**
 * Gives a write a TTL, so that its key expires between `fromNs` and `toNs`. If `toNs` is null, the key may not expire
 * before the history ends.
 */
export function expiring(operation: Operation, fromNs: number, toNs: number | null): Operation {
  return { ...operation, ttlMs: 1, expiry: { fromNs, toNs } };
}
