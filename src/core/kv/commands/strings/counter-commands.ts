/** INCR, DECR, INCRBY, DECRBY and INCRBYFLOAT. */

import {
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, integerOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { addedDigits } from '../../costs/size-estimates.ts';
import { int64Min, isInt64 } from '../../numbers/integers.ts';
import { addLongDoubles, formatLongDouble, parseLongDouble } from '../../numbers/long-doubles.ts';
import type { Store } from '../../store/store.ts';

const counter = {
  ...basesOf('string').write,
  categories: ['fast'],
  access: 'RW access update',
  since: '1.0.0',
  cost: { elements: null },
} as const;

const notAFloat = errorReply('ERR value is not a valid float');
const notFinite = errorReply('ERR increment would produce NaN or Infinity');
const overflowReply = errorReply('ERR increment or decrement would overflow');
const decrementOverflowReply = errorReply('ERR decrement would overflow');

function runIncrement(store: Store, key: ByteString, sign: 1n | -1n, delta?: ByteString): Reply {
  const before = integerOf(store.get(key) ?? '0');
  const after = before + (delta === undefined ? sign : sign * integerOf(delta));
  if (!isInt64(after)) return overflowReply;
  store.set(key, after.toString(), store.deadlineMs(key));
  return integerReply(after);
}

/** As in Redis, DECRBY always rejects INT64_MIN, because it cannot be negated. */
function checkDecrement([, delta]: Args): Reply | null {
  return integerOf(delta) === int64Min ? decrementOverflowReply : null;
}

function runIncrByFloat(store: Store, [key = '', delta = '']: Args): Reply {
  const { rules } = store.owner;
  const before = parseLongDouble(store.get(key) ?? '0', rules);
  const change = parseLongDouble(delta, rules);
  if (before === null || change === null) return notAFloat;
  const sum = addLongDoubles(before, change, rules);
  if (sum === null) return notFinite;
  const after = formatLongDouble(sum);
  store.set(key, after, store.deadlineMs(key));
  return bulkReply(after);
}

export const counterCommands: readonly CommandSpec[] = [
  {
    ...counter,
    name: 'incr',
    arity: 2,
    summary: 'Adds 1 to a 64-bit counter, and returns the result. A missing key counts as 0.',
    event: 'incrby',
    run: (store, [key = '']) => runIncrement(store, key, 1n),
  },
  {
    ...counter,
    name: 'decr',
    arity: 2,
    summary:
      'Subtracts 1 from a 64-bit counter, and returns the result. A missing key counts as 0.',
    event: 'incrby',
    run: (store, [key = '']) => runIncrement(store, key, -1n),
  },
  {
    ...counter,
    name: 'incrby',
    arity: 3,
    summary: 'Like INCR, but adds the given integer.',
    check: checkBy(([, delta]) => integerOf(delta)),
    run: (store, [key = '', delta = '']) => runIncrement(store, key, 1n, delta),
  },
  {
    ...counter,
    name: 'decrby',
    arity: 3,
    summary: 'Like DECR, but subtracts the given integer.',
    event: 'incrby',
    check: checkDecrement,
    run: (store, [key = '', delta = '']) => runIncrement(store, key, -1n, delta),
  },
  {
    ...counter,
    name: 'incrbyfloat',
    since: '2.6.0',
    arity: 3,
    summary:
      'Adds a decimal number to the one in a key, and returns the sum. A missing key counts as 0.',
    cost: { elements: null, sizes: [addedDigits], inScripts: ['slow'] },
    run: runIncrByFloat,
  },
];
