/** The commands that push, pop and move elements at the ends of a list, and their blocking forms. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  nullArrayReply,
  nullReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, countOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import { countAfterKey } from '../../costs/element-estimates.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { type End, List } from '../../values/list.ts';
import { announceRemoval } from '../collections.ts';
import { blockingMultiPop, blockingPop, multiPop, type Popping } from '../popping.ts';
import { timeoutOf, waitReply, withLastTimeout } from '../waiting.ts';

const { write, removal } = basesOf('list');

/** Builds the push and pop commands for one end of a list. `prefix` is `l` for LPUSH, or `r` for RPUSH. */
function endCommands(end: End, prefix: string): readonly CommandSpec[] {
  const where = end === 'left' ? 'start' : 'end';
  const push = (store: Store, args: Args) =>
    store.update(args[0] ?? '', List, (list) => {
      for (let at = 1; at < args.length; at += 1) list.push(end, args[at] as ByteString);
      return integerReply(list.size);
    });
  return [
    {
      ...write,
      name: `${prefix}push`,
      arity: -3,
      since: '1.0.0',
      summary: `Adds elements at the ${where} of a list, and returns its new length.`,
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
      summary: `Like ${prefix.toUpperCase()}PUSH, but does nothing if the list is missing.`,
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
      summary: `Takes one element, or up to a given count, off the ${where} of a list.`,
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

function popFrom(store: Store, key: ByteString, end: End, count: number | null): Reply {
  if (!store.read(key, List)) return count === null ? nullReply : nullArrayReply;
  const popped = store.update(key, List, (list) => list.pop(end, count ?? 1));
  return count === null ? bulkReply(popped[0] ?? '') : arrayReply(popped.map(bulkReply));
}

function endOf(word = ''): End {
  const end = word.toLowerCase();
  return end === 'left' || end === 'right' ? end : refuseSyntax();
}

function move(store: Store, from: ByteString, to: ByteString, ends: readonly [End, End]): Reply {
  if (!store.read(from, List)) return nullReply;
  store.read(to, List);
  const element = moveElement(store, from, to, ends);
  // As in Redis, the push is announced before the pop.
  store.announce('l', `${letterOf(ends[1])}push`, to);
  announceRemoval(store, 'l', `${letterOf(ends[0])}pop`, from);
  return bulkReply(element);
}

function moveElement(store: Store, from: ByteString, to: ByteString, ends: readonly [End, End]) {
  const pop = (list: List) => list.pop(ends[0], 1)[0] ?? '';
  const push = (list: List, element: ByteString) => {
    list.push(ends[1], element);
    return element;
  };
  // Between two updates a list of one element would be empty, and so be deleted with its TTL.
  if (from === to && store.owner.rules.movesInPlace)
    return store.update(from, List, (list) => push(list, pop(list)));
  const element = store.update(from, List, pop);
  return store.update(to, List, (list) => push(list, element));
}

function moveOrWait(store: Store, args: Args, ends: readonly [End, End]): Reply {
  const timeoutMs = timeoutOf(args.at(-1), store.owner.rules);
  const [from = '', to = ''] = args;
  if (store.read(from, List)) return move(store, from, to, ends);
  return waitReply('list', { keys: [from], timeoutMs, args }, nullReply);
}

const moving = {
  ...write,
  keys: twoKeys,
  access: ['RW access delete', 'RW insert'],
  event: null,
} as const;

const lists: Popping<End> = {
  type: 'list',
  collection: List,
  ends: ['left', 'right'],
  event: (end) => `${letterOf(end)}pop`,
  pop: (store, key, end, count) => [popFrom(store, key, end, count)],
};

export const listEndCommands: readonly CommandSpec[] = [
  ...endCommands('left', 'l'),
  ...endCommands('right', 'r'),
  {
    ...moving,
    name: 'lmove',
    arity: 5,
    since: '6.2.0',
    summary:
      'Takes an element off one end of a list, and adds it at one end of the same or another list.',
    cost: { elements: null, inScripts: ['quick'] },
    check: checkBy(([, , from, to]) => [endOf(from), endOf(to)]),
    run: (store, [from = '', to = '', fromEnd, toEnd]) =>
      move(store, from, to, [endOf(fromEnd), endOf(toEnd)]),
  },
  {
    ...moving,
    name: 'rpoplpush',
    arity: 3,
    since: '1.2.0',
    summary: 'Does the same as LMOVE with RIGHT LEFT.',
    cost: { elements: null, inScripts: ['quick'] },
    run: (store, [from = '', to = '']) => move(store, from, to, ['right', 'left']),
  },
  {
    ...removal,
    ...multiPop(lists),
    name: 'lmpop',
    summary: 'Takes elements off the first of the given lists that is not empty.',
  },
  ...lists.ends.map((end) => ({
    ...removal,
    ...blockingPop(lists, end),
    name: `b${letterOf(end)}pop`,
    since: '2.0.0',
    summary: `Takes the ${end}most element off the first non-empty list, waiting up to a timeout for one.`,
  })),
  {
    ...removal,
    ...blockingMultiPop(lists),
    name: 'blmpop',
    summary: 'Like LMPOP, but waits up to a timeout while all the lists are empty.',
  },
  {
    ...moving,
    ...withLastTimeout,
    name: 'blmove',
    arity: 6,
    since: '6.2.0',
    summary: 'Like LMOVE, but waits up to a timeout while the source is empty.',
    check: checkBy(([, , from, to, timeout], rules) => [
      endOf(from),
      endOf(to),
      timeoutOf(timeout, rules),
    ]),
    run: (store, args) => moveOrWait(store, args, [endOf(args[2]), endOf(args[3])]),
  },
  {
    ...moving,
    ...withLastTimeout,
    name: 'brpoplpush',
    arity: 4,
    since: '2.2.0',
    summary: 'Does the same as BLMOVE with RIGHT LEFT.',
    run: (store, args) => moveOrWait(store, args, ['right', 'left']),
  },
];

/** Returns the prefix for a list end in command and event names: `l` for left, `r` for right. */
function letterOf(end: End): string {
  return end === 'left' ? 'l' : 'r';
}
