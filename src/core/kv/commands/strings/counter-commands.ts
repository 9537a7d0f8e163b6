/** INCR, DECR, INCRBY, DECRBY and INCRBYFLOAT. */

import {
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  notAnIntegerReply,
  type Reply,
} from '../../../base/index.js';
import { type CommandSpec, oneKey } from '../../command-spec/command.js';
import { addedDigits } from '../../costs/size-estimates.js';
import { int64Min, isInt64, parseInt64 } from '../../numbers/integers.js';
import { addLongDoubles, formatLongDouble, parseLongDouble } from '../../numbers/long-doubles.js';
import type { Store } from '../../store/store.js';

const write = { kind: 'write', group: 'string', growsMemory: true, keys: oneKey } as const;

const notAFloat = errorReply('ERR value is not a valid float');
const notFinite = errorReply('ERR increment would produce NaN or Infinity');
const overflowReply = errorReply('ERR increment or decrement would overflow');
const decrementOverflowReply = errorReply('ERR decrement would overflow');

function runIncrement(store: Store, key: ByteString, delta: bigint | null): Reply {
  const before = parseInt64(store.get(key) ?? '0');
  if (before === null || delta === null) return notAnIntegerReply;
  const after = before + delta;
  if (!isInt64(after)) return overflowReply;
  store.set(key, after.toString(), store.deadlineMs(key));
  return integerReply(after);
}

function negated(value: bigint | null): bigint | null {
  return value === null ? null : -value;
}

function checkDelta([, delta = '']: readonly ByteString[]): Reply | null {
  return parseInt64(delta) === null ? notAnIntegerReply : null;
}

/** As in Redis, DECRBY always rejects INT64_MIN, because it cannot be negated. */
function checkDecrement(args: readonly ByteString[]): Reply | null {
  const isMin = parseInt64(args[1] ?? '') === int64Min;
  return isMin ? decrementOverflowReply : checkDelta(args);
}

function runIncrByFloat(store: Store, [key = '', delta = '']: readonly ByteString[]): Reply {
  const [before, change] = [parseLongDouble(store.get(key) ?? '0'), parseLongDouble(delta)];
  if (before === null || change === null) return notAFloat;
  const sum = addLongDoubles(before, change);
  if (sum === null) return notFinite;
  const after = formatLongDouble(sum);
  store.set(key, after, store.deadlineMs(key));
  return bulkReply(after);
}

export const counterCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'incr',
    since: '1.0.0',
    arity: 2,
    keys: oneKey,
    summary: 'Increments the integer value of a key by one. A missing key counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    event: 'incrby',
    cost: { elements: null },
    run: (store, [key = '']) => runIncrement(store, key, 1n),
  },
  {
    ...write,
    name: 'decr',
    since: '1.0.0',
    arity: 2,
    keys: oneKey,
    summary: 'Decrements the integer value of a key by one. A missing key counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    event: 'incrby',
    cost: { elements: null },
    run: (store, [key = '']) => runIncrement(store, key, -1n),
  },
  {
    ...write,
    name: 'incrby',
    since: '1.0.0',
    arity: 3,
    keys: oneKey,
    summary: 'Increments the integer value of a key by a number. A missing key counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    cost: { elements: null },
    check: checkDelta,
    run: (store, [key = '', delta = '']) => runIncrement(store, key, parseInt64(delta)),
  },
  {
    ...write,
    name: 'decrby',
    since: '1.0.0',
    arity: 3,
    keys: oneKey,
    summary: 'Decrements the integer value of a key by a number. A missing key counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    event: 'incrby',
    cost: { elements: null },
    check: checkDecrement,
    run: (store, [key = '', delta = '']) => runIncrement(store, key, negated(parseInt64(delta))),
  },
  {
    ...write,
    name: 'incrbyfloat',
    since: '2.6.0',
    arity: 3,
    summary: 'Increments the floating point value of a key by a number. A missing key counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    cost: { elements: null, sizes: [addedDigits], inScripts: ['slow'] },
    run: runIncrByFloat,
  },
];
