/**
 * Operations that may or may not have happened, grouped by their effect so that the search
 * (search.ts) tries one of a group instead of all.
 */

import type { ByteString } from '../base/index.ts';
import type { Operation } from './operation.ts';

/** An operation that the checker may linearize or leave out, such as a timed-out write. Its reply is not checked. */
export class MaybeApplied {
  /** Operations with the same observable effect form a group. This is the one that represents the group. */
  readonly operation: Operation;
  readonly startNs: number;
  /** The latest time at which the operation may take effect. Infinity when its outcome is unknown. */
  readonly endNs: number;
  isUsed = false;

  constructor(operation: Operation, startNs: number, endNs: number) {
    this.operation = operation;
    this.startNs = startNs;
    this.endNs = endNs;
  }
}

/**
 * Operations that may or may not have happened and have the same effect, sorted by end time. The linearizability search
 * tries only the first one that can take effect now, because the others end later and stay available longer.
 */
export type MaybeAppliedGroup = readonly MaybeApplied[];

/**
 * Groups the operations that may or may not have happened by their effect. An `unknown` operation may take effect at
 * any time after it starts, an `optional` one only until it ends.
 */
export function groupMaybeApplied(
  unknown: readonly Operation[],
  optional: readonly Operation[],
  answered: readonly Operation[],
): MaybeAppliedGroup[] {
  const groups = new Map<string, MaybeApplied[]>();
  const isSeen = seenValues([...unknown, ...optional, ...answered]);
  const add = (operation: Operation, endNs: number) => {
    const groupKey = groupKeyOf(operation, isSeen);
    const group = groups.get(groupKey) ?? [];
    const representative = group[0]?.operation ?? operation;
    groups.set(groupKey, group);
    group.push(new MaybeApplied(representative, operation.startNs, endNs));
  };
  for (const operation of unknown) add(operation, Number.POSITIVE_INFINITY);
  for (const operation of optional) add(operation, operation.endNs);
  for (const group of groups.values()) group.sort(byEnd);
  return [...groups.values()];
}

function byEnd(a: MaybeApplied, b: MaybeApplied): number {
  return a.endNs === b.endNs ? a.startNs - b.startNs : a.endNs - b.endNs;
}

/**
 * Returns a string that is equal for operations whose effects no client could tell apart. Of a written value that no
 * client ever saw, only the length counts, because APPEND's reply reveals it.
 */
function groupKeyOf(
  { op, value, expected }: Operation,
  isSeen: (value: ByteString) => boolean,
): string {
  const shown = value === null || isSeen(value) ? value : value.length;
  return JSON.stringify([op, shown, expected]);
}

/**
 * Returns a test for whether clients could have noticed a written value: it is a substring of a value that was read,
 * was expected by a compare-and-set, or expires. If INCR occurs at all, every value passes, as its reply may reveal it.
 */
function seenValues(operations: readonly Operation[]): (value: ByteString) => boolean {
  if (operations.some(({ op }) => op === 'incr')) return () => true;
  const seen = new Set<ByteString | null>();
  for (const { op, value, result, expected } of operations) {
    seen.add(expected);
    if (op === 'get') seen.add(result);
    if (op === 'expire') seen.add(value);
  }
  const all = [...seen].join('\n');
  return (value) => all.includes(value);
}
