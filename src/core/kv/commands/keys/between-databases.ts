/** MOVE, COPY and SWAPDB, which concern two databases. */

import { integerReply, okReply, type Reply } from '../../../base/index.ts';
import { type Args, checkBy, readOptions } from '../../arguments/arguments.ts';
import { databaseOf, existing, int32Of } from '../../arguments/database-number.ts';
import { basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import { copiedKey, forkedKey } from '../../costs/size-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { replaceKey } from './key-commands.ts';

const { write, removal } = basesOf('generic');

function refuseSame(): never {
  return refuseCommand('ERR source and destination objects are the same');
}

function runMove(store: Store, [key = '', number]: Args): Reply {
  const target = store.owner.database(databaseOf(number));
  if (target === store) return refuseSame();
  const value = store.value(key);
  if (value === undefined || target.has(key)) return integerReply(0);
  target.set(key, value, store.deadlineMs(key));
  store.delete(key);
  store.announce('g', 'move_from', key);
  target.announce('g', 'move_to', key);
  return integerReply(1);
}

interface CopyOptions {
  replaces: boolean;
  /** The destination database. Null means the database of the source key. */
  database: number | null;
}

function readCopy([, , ...words]: Args): CopyOptions {
  const given = readOptions(words, { replace: true, db: (next) => databaseOf(next()) });
  return { replaces: given.replace ?? false, database: given.db ?? null };
}

function runCopy(store: Store, args: Args): Reply {
  const [from = '', to = ''] = args;
  const { replaces, database } = readCopy(args);
  const target = database === null ? store : store.owner.database(database);
  if (target === store && from === to) return refuseSame();
  const value = store.value(from);
  if (value === undefined || (target.has(to) && !replaces)) return integerReply(0);
  replaceKey(target, to, value, store.deadlineMs(from));
  return integerReply(1);
}

function readSwap([first, second]: Args): [number, number] {
  const numbers = [
    int32Of(first, 'ERR invalid first DB index'),
    int32Of(second, 'ERR invalid second DB index'),
  ] as const;
  return [existing(numbers[0]), existing(numbers[1])];
}

export const databaseExchangeCommands: readonly CommandSpec[] = [
  {
    ...removal,
    name: 'move',
    since: '1.0.0',
    arity: 3,
    summary: 'Transfers a key and its TTL to another database, unless the name is taken there.',
    categories: ['fast'],
    access: 'RW access update',
    event: null,
    cost: { elements: null, sizes: [forkedKey] },
    check: checkBy(([, number]) => databaseOf(number)),
    run: runMove,
  },
  {
    ...write,
    name: 'copy',
    since: '6.2.0',
    arity: -3,
    keys: twoKeys,
    summary: 'Duplicates a key and its TTL under another name or in another database.',
    access: ['RO access', 'OW update'],
    event: 'copy_to',
    cost: { elements: null, sizes: [forkedKey, copiedKey], multiplies: true },
    check: checkBy(readCopy),
    run: runCopy,
  },
  {
    ...basesOf('server').removal,
    name: 'swapdb',
    since: '4.0.0',
    arity: 3,
    keys: null,
    summary: 'Exchanges the contents of two databases.',
    categories: ['fast', 'dangerous', 'keyspace'],
    cannotBeUndone: true,
    isRefusedInScripts: true,
    cost: { elements: null },
    check: checkBy(readSwap),
    run: (store, args) => {
      store.owner.swap(...readSwap(args));
      return okReply;
    },
  },
];
