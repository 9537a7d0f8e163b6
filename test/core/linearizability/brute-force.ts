/**
 * A reference linearizability checker, against which the one in src/programs/check is tested. It
 * tries every order, without pruning and with a separate model of Redis, so it suits only a handful
 * of operations.
 */

import type { Operation } from '../../../src/core/linearizability/index.ts';

type State = string | null;

/** The result of the operations that have been ordered so far. */
interface Prefix {
  readonly state: State;
  /** The latest start time among the acknowledged operations that have been ordered so far. */
  readonly latestNs: number;
}

/**
 * Returns true if the operations can be linearized. An operation in `optional` may or may not have
 * happened, with any reply.
 */
export function isLinearizable(
  operations: readonly Operation[],
  optional: ReadonlySet<Operation> = new Set(),
  { state, latestNs }: Prefix = { state: null, latestNs: 0 },
): boolean {
  const possible = operations.filter(({ ok }) => ok !== false);
  const isAnswered = (operation: Operation) => operation.ok === true && !optional.has(operation);
  if (!possible.some(isAnswered)) return true;
  return possible.some((first) => {
    const others = possible.filter((operation) => operation !== first);
    if (others.some((other) => isAnswered(other) && other.endNs < first.startNs)) return false;
    if (optional.has(first) && first.endNs < latestNs) return false;
    const [after, result] = run(first, state);
    if (isAnswered(first) && result !== first.result) return false;
    const startNs = isAnswered(first) ? first.startNs : 0;
    return isLinearizable(others, optional, {
      state: after,
      latestNs: Math.max(latestNs, startNs),
    });
  });
}

function run({ op, value, expected }: Operation, state: State): readonly [State, State] {
  if (op === 'get') return [state, state];
  if (op === 'set') return [value, 'OK'];
  if (op === 'cas') return state === expected ? [value, 'OK'] : [state, null];
  if (op === 'del') return [null, state === null ? '0' : '1'];
  if (op === 'expire') return [state === value ? null : state, null];
  if (op === 'append') return [`${state ?? ''}${value}`, `${`${state ?? ''}${value}`.length}`];
  return increment(state);
}

function increment(state: State): readonly [State, State] {
  const count = state === null ? 0 : Number(state);
  if (Number.isNaN(count)) return [state, 'ERR value is not an integer or out of range'];
  return [`${count + 1}`, `${count + 1}`];
}

/** Runs an operation on a key that has the given value, and returns the key's new value and the reply. */
export const simulate = run;
