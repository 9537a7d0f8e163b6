/**
 * A sequential model of Redis commands, against which client histories are checked for linearizability. It is written
 * independently of the real store (src/core/kv), so that the two do not share bugs.
 */

import { assertPresent, type ByteString, unreachable } from '../base/index.ts';
import type { Operation } from './operation.ts';

/** The value of a key; null when it is absent. */
export type KeyState = ByteString | null;

/** The value of a key after an operation, and the reply that the operation should get. */
export interface Effect {
  readonly state: KeyState;
  readonly result: ByteString | null;
}

const integerPattern = /^(0|-?[1-9][0-9]{0,18})$/;
const int64Max = 2n ** 63n - 1n;
const int64Min = -(2n ** 63n);
const notAnInteger = 'ERR value is not an integer or out of range';
const wouldOverflow = 'ERR increment or decrement would overflow';

/** Applies an operation to a key whose value is `state`, with Redis semantics. */
export function apply(state: KeyState, operation: Operation): Effect {
  const { op } = operation;
  switch (op) {
    case 'get':
      return { state, result: state };
    case 'set':
      return { state: writtenValue(operation), result: 'OK' };
    case 'cas':
      if (state !== operation.expected) return { state, result: null };
      return { state: writtenValue(operation), result: 'OK' };
    case 'del':
      return { state: null, result: state === null ? '0' : '1' };
    case 'incr':
      return increment(state);
    case 'append': {
      const value = (state ?? '') + writtenValue(operation);
      return { state: value, result: String(value.length) };
    }
    case 'expire':
      return { state: state === operation.value ? null : state, result: null };
    default:
      return unreachable(op);
  }
}

/** True if a client operation's type and result prove that it left its key unchanged, as when DEL returns 0. */
export function isNoOp({ op, result }: Operation): boolean {
  return op === 'get' || (op === 'del' && result === '0') || (op === 'cas' && result === null);
}

function writtenValue({ op, value }: Operation): ByteString {
  return assertPresent(value, `${op} writes a value`);
}

function increment(state: KeyState): Effect {
  const before = state ?? '0';
  const value = integerPattern.test(before) ? BigInt(before) : null;
  if (value === null || value > int64Max || value < int64Min) {
    return { state, result: notAnInteger };
  }
  if (value === int64Max) return { state, result: wouldOverflow };
  const after = String(value + 1n);
  return { state: after, result: after };
}
