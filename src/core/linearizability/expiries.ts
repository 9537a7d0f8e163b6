/**
 * The expiries of keys. The judge gives each of them a place in the order, like an operation that
 * removes a value if the key still holds it. expiry-times.ts says when an expiry is due.
 */

import { isNoOp } from './model.js';
import type { Operation } from './operation.js';

/** Returns an expiry for each write that gave its key a lifetime, or may have done so. */
export function expiriesOf(operations: readonly Operation[]): Operation[] {
  return operations.flatMap((write) => {
    const { process, key, value, ok, endNs, expiry } = write;
    if (expiry === undefined || ok === false || (ok && isNoOp(write))) return [];
    const { fromNs, toNs } = expiry;
    const expire = { process, op: 'expire', key, value, expected: null, result: null } as const;
    // Unless the write had ended before, the expiry could be placed before it, and be lost.
    const isCertain = ok === true && toNs !== null && endNs < fromNs;
    return [{ ...expire, ok: isCertain || null, startNs: fromNs, endNs: toNs ?? fromNs }];
  });
}

/** Puts the write in the place of each expiry, since a reader knows only operations of clients. */
export function withoutExpiries(
  shown: readonly Operation[],
  performed: readonly Operation[],
): Operation[] {
  const operations = shown.map((operation) => {
    if (operation.op !== 'expire') return operation;
    return performed.find(({ value }) => value === operation.value) ?? operation;
  });
  return [...new Set(operations)].sort((a, b) => a.startNs - b.startNs);
}
