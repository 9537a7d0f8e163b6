/**
 * The commands that delete, rename and inspect keys of any type. Expiry is in expiry-commands.ts. Replies never depend
 * on the store's internal key order, which may differ between nodes.
 */

import {
  type ByteString,
  errorReply,
  integerReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { allKeys, basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import { forkedKey } from '../../costs/size-estimates.ts';
import type { Store } from '../../store/store.ts';
import type { Value } from '../../store/store-snapshot.ts';

const { read, removal } = basesOf('generic');

const noSuchKey = errorReply('ERR no such key');

/** Returns the name of the type of a key's value, or `none`. */
export function typeOf(store: Store, key: ByteString): string {
  const value = store.value(key);
  if (value === undefined) return 'none';
  return typeof value === 'string' ? 'string' : value.type;
}

/** Stores the destination of RENAME or COPY. Redis deletes an existing one first, and so always announces it as new. */
export function replaceKey(
  store: Store,
  key: ByteString,
  value: Value,
  deadlineMs: number | null,
): void {
  if (store.owner.events !== null && store.has(key)) store.announce('n', 'new', key);
  store.set(key, value, deadlineMs);
}

function move(store: Store, from: ByteString, to: ByteString): void {
  const [value = '', deadlineMs] = [store.value(from), store.deadlineMs(from)];
  store.delete(from);
  replaceKey(store, to, value, deadlineMs);
  store.announce('g', 'rename_from', from);
  store.announce('g', 'rename_to', to);
}

function runRename(store: Store, [from = '', to = '']: Args): Reply {
  if (!store.has(from)) return noSuchKey;
  if (from !== to || !store.owner.rules.movesInPlace) move(store, from, to);
  return okReply;
}

function runRenameNx(store: Store, [from = '', to = '']: Args): Reply {
  if (!store.has(from)) return noSuchKey;
  if (store.has(to)) return integerReply(0);
  move(store, from, to);
  return integerReply(1);
}

function runDelete(store: Store, keys: readonly ByteString[]): Reply {
  let removed = 0;
  for (const key of keys) if (store.delete(key)) removed += 1;
  return integerReply(removed);
}

const deletion = { ...removal, arity: -2, keys: allKeys, run: runDelete };

const del: CommandSpec = {
  ...deletion,
  name: 'del',
  since: '1.0.0',
  summary: 'Removes keys of any type, and returns how many existed.',
  access: 'RM delete',
  cost: { elements: null, inScripts: ['quick', 'lookUp'] },
};

const exists: CommandSpec = {
  ...read,
  name: 'exists',
  since: '1.0.0',
  arity: -2,
  keys: allKeys,
  summary: 'Counts how many of the given keys exist.',
  categories: ['fast'],
  access: 'RO',
  cost: { elements: null, inScripts: ['quick', 'lookUp'] },
  run: (store, keys) => integerReply(keys.filter((key) => store.has(key)).length),
};

export const keyCommands: readonly CommandSpec[] = [
  del,
  {
    ...deletion,
    name: 'delete',
    usage: {
      args: 'key [key ...]',
      reply: 'The number of keys that were deleted.',
      details: 'Scripts cannot call it; use `DEL` there.',
    },
    summary: 'Another name for DEL.',
    event: 'del',
    cost: { elements: null },
  },
  {
    ...del,
    name: 'unlink',
    since: '4.0.0',
    summary: 'Does the same as DEL.',
    categories: ['fast'],
    event: 'del',
  },
  exists,
  {
    ...exists,
    name: 'touch',
    since: '3.2.1',
    summary: 'Does the same as EXISTS, because access times are not tracked.',
    cost: { elements: null, inScripts: ['quick'] },
  },
  {
    ...read,
    name: 'type',
    since: '1.0.0',
    arity: 2,
    summary: 'Names the data type that a key holds, or `none` if it is missing.',
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '']) => ({ type: 'simple', text: typeOf(store, key) }),
  },
  {
    ...removal,
    name: 'rename',
    since: '1.0.0',
    arity: 3,
    keys: twoKeys,
    summary: 'Gives a key a new name, replacing any key of that name. The TTL is kept.',
    access: ['RW access delete', 'OW update'],
    event: null,
    cost: { elements: null, sizes: [forkedKey], inScripts: ['quick', 'tree'] },
    run: runRename,
  },
  {
    ...removal,
    name: 'renamenx',
    since: '1.0.0',
    arity: 3,
    keys: twoKeys,
    summary: 'Gives a key a new name, unless that name is taken.',
    categories: ['fast'],
    access: ['RW access delete', 'OW insert'],
    event: null,
    cost: { elements: null, sizes: [forkedKey], inScripts: ['quick', 'tree'] },
    run: runRenameNx,
  },
];
