/** BLPOP, BRPOP, BLMPOP, BLMOVE and BRPOPLPUSH, which wait for an element. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  nullReply,
  type Reply,
} from '../../../base/index.js';
import { checkBy } from '../../arguments/arguments.js';
import { readMultiPop } from '../../arguments/multi-pop.js';
import { type CommandSpec, keysAfterCount } from '../../command-spec/command.js';
import { poppedCount } from '../../costs/element-estimates.js';
import type { Store } from '../../store/store.js';
import { type End, List } from '../../values/list.js';
import { timeoutOf, waitReply } from '../waiting.js';
import { endOf, letterOf, move, moveEvents, popFrom, readPop } from './end-commands.js';

type Args = readonly ByteString[];

const write = {
  kind: 'write',
  group: 'list',
  growsMemory: false,
  timeout: (args) => ({ at: args.length - 1, unitMs: 1000 }),
} as const satisfies Partial<CommandSpec>;

/** Pops an element from the first list that has one. */
function runPop(store: Store, args: Args, end: End): Reply {
  const timeoutMs = timeoutOf(args.at(-1));
  const keys = args.slice(0, -1);
  const key = keys.find((each) => store.read(each, List));
  if (key === undefined) return waitReply(store, 'list', { keys, timeoutMs, args });
  return arrayReply([bulkReply(key), popFrom(store, key, end, null)]);
}

function popCommand(name: string, end: End): CommandSpec {
  return {
    ...write,
    name,
    arity: -3,
    keys: { first: 1, last: -2, step: 1 },
    since: '2.0.0',
    summary: `Pops an element from the ${end} end of a list, or waits for one.`,
    categories: ['blocking'],
    access: 'RW access delete',
    event: `${letterOf(end)}pop`,
    isRefusedInScripts: true,
    cost: { elements: null },
    check: checkBy((args) => timeoutOf(args.at(-1))),
    run: (store, args) => runPop(store, args, end),
  };
}

function runMultiPop(store: Store, args: Args): Reply {
  const [timeout, ...rest] = args;
  const timeoutMs = timeoutOf(timeout);
  const { keys, end, count } = readPop(rest);
  const key = keys.find((each) => store.read(each, List));
  if (key === undefined) return waitReply(store, 'list', { keys, timeoutMs, args });
  return arrayReply([bulkReply(key), popFrom(store, key, end, count)]);
}

function runMove(store: Store, args: Args, ends: readonly [End, End]): Reply {
  const timeoutMs = timeoutOf(args.at(-1));
  const [from = '', to = ''] = args;
  if (store.read(from, List)) return move(store, from, to, ends);
  return waitReply(store, 'list', { keys: [from], timeoutMs, args }, nullReply);
}

const twoKeys = { first: 1, last: 2, step: 1 };

export const listBlockingCommands: readonly CommandSpec[] = [
  popCommand('blpop', 'left'),
  popCommand('brpop', 'right'),
  {
    ...write,
    name: 'blmpop',
    timeout: () => ({ at: 0, unitMs: 1000 }),
    arity: -5,
    keys: keysAfterCount(2),
    since: '7.0.0',
    summary: 'Pops elements from the first list that is not empty, or waits for one.',
    categories: ['blocking'],
    access: 'RW access delete',
    event: ([, ...args]) => `${letterOf(readMultiPop(args, ['left', 'right']).end)}pop`,
    cost: { elements: poppedCount },
    check: checkBy(([timeout, ...args]) => [timeoutOf(timeout), readPop(args)]),
    run: runMultiPop,
  },
  {
    ...write,
    growsMemory: true,
    name: 'blmove',
    arity: 6,
    keys: twoKeys,
    since: '6.2.0',
    summary: 'Moves an element from one list to another, or waits for one.',
    categories: ['blocking'],
    access: ['RW access delete', 'RW insert'],
    event: moveEvents,
    isRefusedInScripts: true,
    cost: { elements: null },
    check: checkBy(([, , from, to, timeout]) => [endOf(from), endOf(to), timeoutOf(timeout)]),
    run: (store, args) => runMove(store, args, [endOf(args[2]), endOf(args[3])]),
  },
  {
    ...write,
    growsMemory: true,
    name: 'brpoplpush',
    arity: 4,
    keys: twoKeys,
    since: '2.2.0',
    summary: 'Moves the last element of a list to the start of another, or waits for one.',
    categories: ['blocking'],
    access: ['RW access delete', 'RW insert'],
    event: ['rpop', 'lpush'],
    isRefusedInScripts: true,
    cost: { elements: null },
    check: checkBy(([, , timeout]) => timeoutOf(timeout)),
    run: (store, args) => runMove(store, args, ['right', 'left']),
  },
];
