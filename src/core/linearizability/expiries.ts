/**
 * Models key expiry for the linearizability check. Each expiry is a synthetic operation that deletes the key if it
 * still holds the written value. src/programs/check/expiry-times.ts computes when an expiry is due.
 */

import { isNoOp } from './model.ts';
import type { Operation } from './operation.ts';

/** Returns a synthetic `expire` operation for each write that set a TTL, or may have done so. */
export function expiriesOf(operations: readonly Operation[]): Operation[] {
  return operations.flatMap((write) => {
    const { process, key, value, ok, endNs, expiry } = write;
    if (expiry === undefined || ok === false || (ok && isNoOp(write))) return [];
    const { fromNs, toNs } = expiry;
    const expire = { process, op: 'expire', key, value, expected: null, result: null } as const;
    // Mark the expiry as certain only if the write finished before it was due. If the two overlap, the checker could
    // order the expiry before the write, where it would delete nothing.
    const isCertain = ok === true && toNs !== null && endNs < fromNs;
    return [{ ...expire, ok: isCertain || null, startNs: fromNs, endNs: toNs ?? fromNs }];
  });
}

/** Replaces each synthetic expiry with the write that caused it, so that reports show only client operations. */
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
