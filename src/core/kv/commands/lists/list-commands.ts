/** The list commands that work by index or by value. Pushes and pops are in end-commands.ts. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, countOf, numberOf, readOptions } from '../../arguments/arguments.ts';
import { ranksOf } from '../../arguments/ranges.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import {
  inRankRange,
  outsideRankRange,
  searchedElements,
  upToOption,
} from '../../costs/element-estimates.ts';
import { comparedElements, repeatedOptions } from '../../costs/size-estimates.ts';
import { int64Min } from '../../numbers/integers.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import { bulkOrNull } from '../../replies/reply-forms.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { List, type Search } from '../../values/list.ts';
import { announceRemoval, counting } from '../collections.ts';

const { read, write, removal } = basesOf('list');

function runLrange(store: Store, [key = '', first, last]: Args): Reply {
  const range = ranksOf(first, last);
  const list = store.read(key, List);
  if (!list) return arrayReply([]);
  const { from, to } = range(list);
  return arrayReply(list.slice(from, to).map(bulkReply));
}

function runLtrim(store: Store, [key = '', first, last]: Args): Reply {
  const range = ranksOf(first, last);
  if (!store.has(key)) return okReply;
  store.update(key, List, (list) => {
    const { from, to } = range(list);
    const isEmpty = from >= to;
    list.remove(isEmpty ? 0 : to, list.size);
    list.remove(0, isEmpty ? 0 : from);
  });
  // Redis counts LTRIM as a write even when it removes nothing.
  store.touch(key);
  announceRemoval(store, 'l', 'ltrim', key);
  return okReply;
}

function runLindex(store: Store, [key = '', index]: Args): Reply {
  const list = store.read(key, List);
  if (!list) return nullReply;
  const position = numberOf(index);
  return bulkOrNull(list.at(position < 0 ? list.size + position : position));
}

function runLset(store: Store, [key = '', index, element = '']: Args): Reply {
  const size = (store.read(key, List) ?? refuseCommand('ERR no such key')).size;
  const given = numberOf(index);
  const position = given < 0 ? size + given : given;
  if (position < 0 || position >= size) refuseCommand('ERR index out of range');
  store.update(key, List, (list) => list.replace(position, element));
  return okReply;
}

function linsertSearch([, , pivot = '']: Args): Search {
  return { element: pivot, end: 'left', countMax: 1 };
}

function runLinsert(store: Store, args: Args): Reply {
  const [key = '', where = '', , element = ''] = args;
  const list = store.read(key, List);
  if (!list) return integerReply(0);
  const [position] = list.find(linsertSearch(args));
  if (position === undefined) return integerReply(-1);
  const at = where.toLowerCase() === 'after' ? position + 1 : position;
  return store.update(key, List, (changed) => {
    changed.insert(at, element);
    return integerReply(changed.size);
  });
}

function lremSearch([, count, element = '']: Args): Search {
  const wanted = numberOf(count);
  const countMax = wanted === 0 ? Number.POSITIVE_INFINITY : Math.abs(wanted);
  return { element, end: wanted < 0 ? 'right' : 'left', countMax };
}

function runLrem(store: Store, args: Args): Reply {
  const search = lremSearch(args);
  return integerReply(
    store.update(args[0] ?? '', List, (list) => {
      const found = list.find(search);
      // Remove from right to left, so that the remaining positions stay valid.
      if (search.end === 'left') found.reverse();
      for (const position of found) list.remove(position, 1);
      return found.length;
    }),
  );
}

function readLpos([, , ...words]: Args, rules: RuleSet) {
  return readOptions(words, {
    rank: (next) => rankOf(next(), rules),
    count: (next) => countOf(next(), "ERR COUNT can't be negative"),
    maxlen: (next) => countOf(next(), "ERR MAXLEN can't be negative"),
  });
}

function rankOf(text: ByteString, { repliesAs72 }: RuleSet): number {
  if (repliesAs72 && text === String(int64Min))
    refuseCommand(
      `ERR value is out of range, value must between ${int64Min + 1n} and ${-int64Min - 1n}`,
    );
  return (
    numberOf(text) ||
    refuseCommand(
      "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... " +
        'or use negative to start from the end of the list',
    )
  );
}

function lposSearch(args: Args, rules: RuleSet) {
  const { rank = 1, count = null, maxlen: comparedMax } = readLpos(args, rules);
  const skipped = Math.abs(rank) - 1;
  const countMax = skipped + (count === 0 ? Number.POSITIVE_INFINITY : (count ?? 1));
  const end = rank < 0 ? 'right' : 'left';
  return { element: args[1] ?? '', end, countMax, skipped, count, comparedMax } as const;
}

function runLpos(store: Store, args: Args): Reply {
  const search = lposSearch(args, store.owner.rules);
  const { skipped, count, comparedMax } = search;
  const list = store.read(args[0] ?? '', List);
  const matches = list?.find(search, comparedMax || list.size) ?? [];
  const found = matches.slice(skipped);
  if (count !== null) return arrayReply(found.map(integerReply));
  return found[0] === undefined ? nullReply : integerReply(found[0]);
}

export const listCommands: readonly CommandSpec[] = [
  {
    ...read,
    ...counting(List),
    name: 'llen',
    since: '1.0.0',
    summary: 'Counts the elements of a list.',
  },
  {
    ...read,
    name: 'lrange',
    arity: 4,
    since: '1.0.0',
    summary:
      'Reads a list from one position to another, inclusive. Negative positions count from the end.',
    cost: { elements: inRankRange, inScripts: ['quick'] },
    run: runLrange,
  },
  {
    ...read,
    name: 'lindex',
    arity: 3,
    since: '1.0.0',
    summary: 'Reads the list element at a position. Negative positions count from the end.',
    cost: { elements: null, inScripts: ['quick'] },
    run: runLindex,
  },
  {
    ...read,
    name: 'lpos',
    arity: -3,
    since: '6.0.6',
    summary: 'Searches a list for a value, and returns its position, or several with COUNT.',
    cost: {
      elements: searchedElements(lposSearch, upToOption('maxlen', Number.POSITIVE_INFINITY)),
      sizes: [comparedElements, repeatedOptions(0)],
      inScripts: ['thorough'],
    },
    run: runLpos,
  },
  {
    ...write,
    name: 'lset',
    arity: 4,
    since: '1.0.0',
    summary: 'Overwrites the list element at a position.',
    cost: { elements: null, inScripts: ['quick'] },
    run: runLset,
  },
  {
    ...write,
    name: 'linsert',
    arity: 5,
    since: '2.2.0',
    summary: 'Adds an element to a list, next to the first occurrence of a given value.',
    access: 'RW insert',
    cost: {
      elements: searchedElements(linsertSearch),
      sizes: [comparedElements],
      inScripts: ['thorough'],
    },
    check: ([, where = '']) =>
      ['before', 'after'].includes(where.toLowerCase()) ? null : refuseSyntax(),
    run: runLinsert,
  },
  {
    ...removal,
    name: 'lrem',
    arity: 4,
    since: '1.0.0',
    summary: 'Deletes occurrences of a value from a list: all of them, or a count from either end.',
    access: 'RW delete',
    cost: {
      elements: searchedElements(lremSearch),
      sizes: [comparedElements],
      inScripts: ['thorough'],
    },
    check: checkBy(([, count]) => numberOf(count)),
    run: runLrem,
  },
  {
    ...removal,
    name: 'ltrim',
    arity: 4,
    since: '1.0.0',
    summary: 'Cuts a list down to the elements between two positions.',
    access: 'RW delete',
    event: null,
    cost: { elements: outsideRankRange, inScripts: ['quick'] },
    check: checkBy(([, first, last]) => [numberOf(first), numberOf(last)]),
    run: runLtrim,
  },
];
