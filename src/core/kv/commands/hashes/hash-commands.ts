/** The commands on hashes. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  mapReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, integerOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { drawnCount, wholeKeys } from '../../costs/element-estimates.ts';
import { addedFieldDigits } from '../../costs/size-estimates.ts';
import { isInt64 } from '../../numbers/integers.ts';
import {
  addLongDoubles,
  formatLongDouble,
  isInfinite,
  parseLongDouble,
} from '../../numbers/long-doubles.ts';
import { wrongArity } from '../../replies/command-errors.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import { bulkOrNull } from '../../replies/reply-forms.ts';
import type { RuleSet } from '../../rule-sets.ts';
import { drawPositions, readDraw } from '../../store/random.ts';
import type { Store } from '../../store/store.ts';
import { type Field, Hash } from '../../values/hash.ts';
import { joinParts } from '../../values/sequence.ts';
import { counting, deleting } from '../collections.ts';
import { elementScanCost, elementScanOptionsOf, scanReply } from '../scanning.ts';

const { read, write, removal } = basesOf('hash');

function checkPairs(name: string) {
  return (args: Args) => (args.length % 2 === 1 ? null : wrongArity(name));
}

/** Sets the field-value pairs that follow the key of a hash, and returns how many of the fields are new. */
function setFields(store: Store, args: Args): number {
  return store.update(args[0] ?? '', Hash, (hash) => {
    let created = 0;
    for (let at = 1; at < args.length; at += 2)
      if (hash.set(args[at] as ByteString, args[at + 1] ?? '')) created += 1;
    return created;
  });
}

function runHsetNx(store: Store, [key = '', name = '', value = '']: Args): Reply {
  const isNew = store.read(key, Hash)?.get(name) === undefined;
  if (isNew) setFields(store, [key, name, value]);
  return integerReply(isNew ? 1 : 0);
}

function runHincrBy(store: Store, args: Args): Reply {
  const key = args[0] ?? '';
  const name = args[1] ?? '';
  const change = integerOf(args[2]);
  const before = store.read(key, Hash)?.get(name) ?? '0';
  const after = integerOf(before, 'ERR hash value is not an integer') + change;
  if (!isInt64(after)) refuseCommand('ERR increment or decrement would overflow');
  setFields(store, [key, name, String(after)]);
  return integerReply(after);
}

function changeOf([, , delta = '']: Args, rules: RuleSet) {
  const change = parseLongDouble(delta, rules) ?? refuseCommand('ERR value is not a valid float');
  return isInfinite(change) ? refuseCommand('ERR value is NaN or Infinity') : change;
}

function runHincrByFloat(store: Store, args: Args): Reply {
  const [key = '', name = ''] = args;
  const { rules } = store.owner;
  const change = changeOf(args, rules);
  const before = parseLongDouble(store.read(key, Hash)?.get(name) ?? '0', rules);
  const sum = addLongDoubles(
    before ?? refuseCommand('ERR hash value is not a float'),
    change,
    rules,
  );
  const after = formatLongDouble(
    sum ?? refuseCommand('ERR increment would produce NaN or Infinity'),
  );
  setFields(store, [key, name, after]);
  return bulkReply(after);
}

function allFields(store: Store, key: ByteString): Field[] {
  return store.read(key, Hash)?.all() ?? [];
}

function fieldReply(field: Field): [Reply, Reply] {
  return [bulkReply(field[0]), bulkReply(field[1])];
}

function runHrandField(store: Store, args: Args): Reply {
  const options = readDraw(args, 'withvalues');
  const hash = store.read(args[0] ?? '', Hash);
  if (!hash) return options ? arrayReply([]) : nullReply;
  const { count, hasValues } = options ?? { count: 1, hasValues: false };
  const fields = hash.pick(drawPositions(store.draws.prng(), hash.size, count));
  if (!options) return bulkOrNull(fields[0]?.[0]);
  return hasValues
    ? arrayReply(joinParts(fields).map(bulkReply), 'pairs')
    : arrayReply(fields.map(([name]) => bulkReply(name)));
}

function runHscan(store: Store, args: Args): Reply {
  const { cursor, count, matches } = elementScanOptionsOf(store, args, Hash);
  const { fields, next } = store.read(args[0] ?? '', Hash)?.scan(cursor, count) ?? {
    fields: [],
    next: 0,
  };
  return scanReply(next, joinParts(fields.filter(([name]) => matches(name))));
}

export const hashCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'hset',
    arity: -4,
    since: '2.0.0',
    summary: 'Writes fields of a hash, and returns how many of them are new.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick', 'searching'] },
    check: checkPairs('hset'),
    run: (store, args) => integerReply(setFields(store, args)),
  },
  {
    ...write,
    name: 'hmset',
    arity: -4,
    since: '2.0.0',
    summary: 'Like HSET, but replies OK.',
    categories: ['fast'],
    event: 'hset',
    cost: { elements: null, inScripts: ['quick', 'searching'] },
    check: checkPairs('hmset'),
    run: (store, args) => {
      setFields(store, args);
      return okReply;
    },
  },
  {
    ...write,
    name: 'hsetnx',
    arity: 4,
    since: '2.0.0',
    summary: 'Adds a field to a hash, unless the hash already has it.',
    categories: ['fast'],
    access: 'RW insert',
    event: 'hset',
    cost: { elements: null, inScripts: ['quick'] },
    run: runHsetNx,
  },
  {
    ...write,
    name: 'hincrby',
    arity: 4,
    since: '2.0.0',
    summary: 'Adds an integer to a hash field, and returns the sum. A missing field counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    cost: { elements: null, inScripts: ['quick'] },
    check: checkBy((args) => integerOf(args[2])),
    run: runHincrBy,
  },
  {
    ...write,
    name: 'hincrbyfloat',
    arity: 4,
    since: '2.6.0',
    summary:
      'Adds a decimal number to a hash field, and returns the sum. A missing field counts as 0.',
    categories: ['fast'],
    access: 'RW access update',
    cost: { elements: null, sizes: [addedFieldDigits], inScripts: ['quick', 'slow'] },
    check: checkBy(changeOf),
    run: runHincrByFloat,
  },
  {
    ...removal,
    ...deleting(Hash),
    name: 'hdel',
    since: '2.0.0',
    summary: 'Removes fields from a hash, and returns how many existed.',
    cost: { elements: null, inScripts: ['quick', 'searching'] },
  },
  {
    ...read,
    name: 'hget',
    arity: 3,
    since: '2.0.0',
    summary: 'Reads one field of a hash, or null if it is missing.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick', 'lookUp'] },
    run: (store, args) => bulkOrNull(store.read(args[0] ?? '', Hash)?.get(args[1] ?? '')),
  },
  {
    ...read,
    name: 'hmget',
    arity: -3,
    since: '2.0.0',
    summary: 'Reads several fields of a hash, with null for each missing one.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick'] },
    run: (store, args) => {
      const hash = store.read(args[0] ?? '', Hash);
      return arrayReply(args.slice(1).map((name) => bulkOrNull(hash?.get(name))));
    },
  },
  {
    ...read,
    name: 'hgetall',
    arity: 2,
    since: '2.0.0',
    summary: 'Reads a whole hash as pairs of field and value.',
    cost: { elements: wholeKeys, inScripts: ['listing'] },
    run: (store, args) => mapReply(allFields(store, args[0] ?? '').map(fieldReply)),
  },
  {
    ...read,
    name: 'hkeys',
    arity: 2,
    since: '2.0.0',
    summary: 'Lists the field names of a hash.',
    cost: { elements: wholeKeys, inScripts: ['listing'] },
    run: (store, [key = '']) => arrayReply(allFields(store, key).map(([name]) => bulkReply(name))),
  },
  {
    ...read,
    name: 'hvals',
    arity: 2,
    since: '2.0.0',
    summary: 'Lists the values of a hash, without their field names.',
    cost: { elements: wholeKeys, inScripts: ['listing'] },
    run: (store, [key = '']) =>
      arrayReply(allFields(store, key).map(([, value]) => bulkReply(value))),
  },
  {
    ...read,
    ...counting(Hash),
    name: 'hlen',
    since: '2.0.0',
    summary: 'Counts the fields of a hash.',
  },
  {
    ...read,
    name: 'hexists',
    arity: 3,
    since: '2.0.0',
    summary: 'Returns 1 if a hash has the field, and otherwise 0.',
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '', name = '']) =>
      integerReply(store.read(key, Hash)?.get(name) === undefined ? 0 : 1),
  },
  {
    ...read,
    name: 'hstrlen',
    arity: 3,
    since: '3.2.0',
    summary: "Returns the size of a hash field's value in bytes.",
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['quick'] },
    run: (store, [key = '', name = '']) =>
      integerReply(store.read(key, Hash)?.get(name)?.length ?? 0),
  },
  {
    ...read,
    name: 'hrandfield',
    arity: -2,
    since: '6.2.0',
    summary: 'Picks fields of a hash at random. A negative count allows repeats.',
    cost: { elements: drawnCount, inScripts: ['drawing'] },
    run: runHrandField,
  },
  {
    ...read,
    name: 'hscan',
    arity: -3,
    since: '2.8.0',
    summary: "Returns a batch of a hash's fields and values, and the cursor for the next batch.",
    cost: elementScanCost,
    run: runHscan,
  },
];
