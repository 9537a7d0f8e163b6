/** Generates random histories that are linearizable, and mutations of them that may not be. */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { Operation, OperationKind } from '../../../src/core/linearizability/index.ts';
import { simulate } from './brute-force.ts';

export interface HistorySettings {
  readonly operations: number;
  readonly processes: number;
  readonly unknownChance: number;
  readonly kinds: readonly OperationKind[];
}

interface PlannedEffect {
  readonly operation: Operation;
  /** The time at which the operation takes effect, or infinity if it never does. */
  readonly atNs: number;
}

/**
 * Generates a linearizable history: each operation takes effect at a random instant between its
 * start and its end. An unacknowledged one takes effect at any time after its start, or never.
 */
export function drawHistory(prng: Prng, settings: HistorySettings): Operation[] {
  const planned = Array.from({ length: settings.operations }, () => plan(prng, settings));
  planned.sort((a, b) => a.atNs - b.atNs);
  let state: string | null = null;
  return planned.map(({ operation, atNs }) => {
    if (operation.ok === false || atNs === Number.POSITIVE_INFINITY) return operation;
    const [after, result] = simulate(operation, state);
    state = after;
    return operation.ok === true ? { ...operation, result } : operation;
  });
}

/**
 * Generates a linearizable history of operations on one expiring key. As in histories recorded from a real cluster, no
 * value is written twice.
 */
export function drawExpiringHistory(prng: Prng, operations: number): Operation[] {
  const planned = Array.from({ length: operations }, (_, at): PlannedEffect => {
    const startNs = prng.below(5 * operations);
    const endNs = startNs + prng.below(20);
    const op = prng.pick(['get', 'get', 'set', 'cas', 'cas'] as const);
    const ok = prng.chance(0.1) ? null : true;
    const times = { startNs, endNs, process: 0 };
    const value = op === 'get' ? null : `v${at}`;
    const fromNs = startNs + prng.below(60);
    const toNs = endNs + 60 + prng.below(60);
    const expiry = op === 'get' || prng.chance(0.2) ? {} : { expiry: { fromNs, toNs } };
    const operation = {
      ...times,
      op,
      key: 'k',
      value,
      expected: null,
      ok,
      result: null,
      ...expiry,
    };
    return { operation, atNs: startNs + prng.next() * (endNs - startNs) };
  });
  const expiries = planned.flatMap(({ operation, atNs }) => {
    const { fromNs = 0, toNs = 0 } = operation.expiry ?? {};
    if (!operation.expiry) return [];
    const dueNs = Math.max(fromNs, atNs) + prng.next() * ((toNs ?? 0) - Math.max(fromNs, atNs));
    return [{ operation: { ...operation, op: 'expire' } as const, atNs: dueNs }];
  });
  let state: string | null = null;
  const performed: Operation[] = [];
  for (const { operation } of [...planned, ...expiries].sort((a, b) => a.atNs - b.atNs)) {
    const [after, result] = simulate(operation, state);
    state = after;
    if (operation.op !== 'expire')
      performed.push(operation.ok ? { ...operation, result } : operation);
  }
  return performed;
}

function plan(prng: Prng, settings: HistorySettings): PlannedEffect {
  const { operations, processes, unknownChance, kinds } = settings;
  const startNs = prng.below((10 * operations) / processes);
  const endNs = startNs + prng.below(20);
  const op = prng.pick(kinds);
  const isNotAnswered = prng.chance(unknownChance);
  const ok = isNotAnswered ? prng.pick([null, null, false]) : true;
  const happens = ok === true || prng.chance(0.6);
  const delayMaxNs = ok === null ? prng.below(10 * operations) : endNs - startNs;
  const writes = op === 'set' || op === 'cas' || op === 'append';
  const operation: Operation = {
    process: 0,
    op,
    key: 'k',
    value: writes ? drawValue(prng) : null,
    expected: op === 'cas' ? prng.pick([null, drawValue(prng)]) : null,
    ok,
    result: null,
    startNs,
    endNs,
  };
  return {
    operation,
    atNs: happens ? startNs + prng.next() * delayMaxNs : Number.POSITIVE_INFINITY,
  };
}

/**
 * Returns one of only four values, so that a read could often have come from several writes. Two are numbers, so that
 * INCR can succeed.
 */
function drawValue(prng: Prng): string {
  return prng.pick(['1', '2', 'a', 'b']);
}

/** Replaces one answer by that of another operation of the same kind, or by an invented one. */
export function mutate(prng: Prng, history: readonly Operation[]): Operation[] {
  const answered = history.filter(({ ok }) => ok === true);
  if (answered.length === 0) return [...history];
  const chosen = prng.pick(answered);
  const alike = answered.filter(({ op }) => op === chosen.op).map(({ result }) => result);
  const result = prng.pick([...alike, '1', '2', null]);
  return history.map((operation) => (operation === chosen ? { ...operation, result } : operation));
}
