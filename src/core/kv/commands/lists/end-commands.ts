/** The commands that push, pop and move elements at the ends of a list. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  nullArrayReply,
  nullReply,
  type Reply,
} from '../../../base/index.js';
import { checkBy, countOf } from '../../arguments/arguments.js';
import { readMultiPop } from '../../arguments/multi-pop.js';
import { type CommandSpec, keysAfterCount, oneKey } from '../../command-spec/command.js';
import { countAfterKey, poppedCount } from '../../costs/element-estimates.js';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.js';
import type { Store } from '../../store/store.js';
import { type End, List } from '../../values/list.js';

type Args = readonly ByteString[];

const write = { kind: 'write', group: 'list', growsMemory: true, keys: oneKey } as const;
const removal = { ...write, growsMemory: false } as const;
const twoKeys = { first: 1, last: 2, step: 1 };

/** Builds the push and pop commands for one end of a list. `prefix` is `l` for LPUSH, or `r` for RPUSH. */
function endCommands(end: End, prefix: string): readonly CommandSpec[] {
  const where = end === 'left' ? 'start' : 'end';
  const push = (store: Store, [key = '', ...elements]: Args) =>
    store.update(key, List, (list) => {
      for (const element of elements) list.push(end, element);
      return integerReply(list.size);
    });
  return [
    {
      ...write,
      name: `${prefix}push`,
      arity: -3,
      since: '1.0.0',
      summary: `Adds elements at the ${where} of a list. The list is created if it doesn't exist.`,
      categories: ['fast'],
      access: 'RW insert',
      cost: { elements: null, inScripts: ['quick'] },
      run: push,
    },
    {
      ...write,
      name: `${prefix}pushx`,
      arity: -3,
      since: '2.2.0',
      summary: `Adds elements at the ${where} of a list only when the list exists.`,
      categories: ['fast'],
      access: 'RW insert',
      event: `${prefix}push`,
      cost: { elements: null, inScripts: ['quick'] },
      run: (store, args) => (store.read(args[0] ?? '', List) ? push(store, args) : integerReply(0)),
    },
    {
      ...removal,
      name: `${prefix}pop`,
      arity: -2,
      since: '1.0.0',
      summary: `Returns elements from the ${where} of a list after removing them.`,
      categories: ['fast'],
      access: 'RW access delete',
      cost: { elements: countAfterKey, inScripts: ['quick'] },
      check: checkBy((args) => popCountOf(args, `${prefix}pop`)),
      run: (store, args) => popFrom(store, args[0] ?? '', end, popCountOf(args, `${prefix}pop`)),
    },
  ];
}

function popCountOf([, count, ...rest]: Args, name: string): number | null {
  if (rest.length > 0) refuseCommand(`ERR wrong number of arguments for '${name}' command`);
  return count === undefined ? null : countOf(count);
}

export function popFrom(store: Store, key: ByteString, end: End, count: number | null): Reply {
  if (!store.read(key, List)) return count === null ? nullReply : nullArrayReply;
  const popped = store.update(key, List, (list) => list.pop(end, count ?? 1));
  return count === null ? bulkReply(popped[0] ?? '') : arrayReply(popped.map(bulkReply));
}

export function endOf(word = ''): End {
  const end = word.toLowerCase();
  return end === 'left' || end === 'right' ? end : refuseSyntax();
}

export function move(
  store: Store,
  from: ByteString,
  to: ByteString,
  ends: readonly [End, End],
): Reply {
  if (!store.read(from, List)) return nullReply;
  store.read(to, List);
  const [element = ''] = store.update(from, List, (list) => list.pop(ends[0], 1));
  store.update(to, List, (list) => list.push(ends[1], element));
  return bulkReply(element);
}

export function readPop(args: Args): ReturnType<typeof readMultiPop<End>> {
  return readMultiPop<End>(args, ['left', 'right']);
}

function runLmpop(store: Store, args: Args): Reply {
  const { keys, end, count } = readPop(args);
  const key = keys.find((candidate) => store.read(candidate, List));
  if (key === undefined) return nullArrayReply;
  return arrayReply([bulkReply(key), popFrom(store, key, end, count)]);
}

export const listEndCommands: readonly CommandSpec[] = [
  ...endCommands('left', 'l'),
  ...endCommands('right', 'r'),
  {
    ...write,
    name: 'lmove',
    arity: 5,
    keys: twoKeys,
    since: '6.2.0',
    summary: 'Moves an element from an end of one list to an end of another, and returns it.',
    access: ['RW access delete', 'RW insert'],
    event: moveEvents,
    cost: { elements: null, inScripts: ['quick'] },
    check: checkBy(([, , from, to]) => [endOf(from), endOf(to)]),
    run: (store, [from = '', to = '', fromEnd, toEnd]) =>
      move(store, from, to, [endOf(fromEnd), endOf(toEnd)]),
  },
  {
    ...write,
    name: 'rpoplpush',
    arity: 3,
    keys: twoKeys,
    since: '1.2.0',
    summary: 'Moves the last element of a list to the start of another, and returns it.',
    access: ['RW access delete', 'RW insert'],
    event: ['rpop', 'lpush'],
    cost: { elements: null, inScripts: ['quick'] },
    run: (store, [from = '', to = '']) => move(store, from, to, ['right', 'left']),
  },
  {
    ...removal,
    name: 'lmpop',
    arity: -4,
    keys: keysAfterCount(1),
    since: '7.0.0',
    summary: 'Removes elements from the first list that is not empty, and returns them.',
    access: 'RW access delete',
    event: (args) => `${letterOf(readMultiPop(args, ['left', 'right']).end)}pop`,
    cost: { elements: poppedCount },
    check: checkBy(readPop),
    run: runLmpop,
  },
];

/** Returns the prefix for a list end in command and event names: `l` for left, `r` for right. */
export function letterOf(end = ''): string {
  return end.toLowerCase() === 'left' ? 'l' : 'r';
}

export function moveEvents([, , from, to]: readonly ByteString[]): readonly [string, string] {
  return [`${letterOf(from)}pop`, `${letterOf(to)}push`];
}
