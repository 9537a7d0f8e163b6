/** The commands on members of a sorted set. Those on ranges are in range-commands.ts. */

import {
  arrayReply,
  bulkReply,
  integerReply,
  nullArrayReply,
  nullReply,
  type Reply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { drawnCount } from '../../costs/element-estimates.ts';
import { comparedArguments } from '../../costs/size-estimates.ts';
import { formatAllDigits, formatDouble } from '../../numbers/doubles.ts';
import { wrongArity } from '../../replies/command-errors.ts';
import { refuseSyntax } from '../../replies/refusal.ts';
import { drawPositions, readDraw } from '../../store/random.ts';
import type { Store } from '../../store/store.ts';
import { SortedSet } from '../../values/sorted-set.ts';
import { counting, deleting } from '../collections.ts';
import { elementScanCost, elementScanOptionsOf, scanReply } from '../scanning.ts';
import { scoredReply, scoreReply } from './scored-reply.ts';

const { read, removal } = basesOf('sorted-set');

function rankCommand(name: string, first: 'lowest' | 'highest'): CommandSpec {
  return {
    ...read,
    name,
    arity: -3,
    arityBefore72: 3,
    since: '2.0.0',
    summary: `Returns a member's position in a sorted set, counting from 0 at the ${first} score.`,
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree'] },
    run: (store, [key = '', member = '', option, ...rest]) => {
      if (rest.length > 0) return wrongArity(name);
      if (option !== undefined && option.toLowerCase() !== 'withscore') refuseSyntax();
      const set = store.read(key, SortedSet);
      const fromLowest = set?.rankOf(member);
      if (!set || fromLowest === undefined) return option ? nullArrayReply : nullReply;
      const rank = integerReply(first === 'lowest' ? fromLowest : set.size - 1 - fromLowest);
      return option ? arrayReply([rank, scoreReply(set.scoreOf(member), store.owner.rules)]) : rank;
    },
  };
}

function runZrandMember(store: Store, args: Args): Reply {
  const options = readDraw(args, 'withscores');
  const set = store.read(args[0] ?? '', SortedSet);
  if (!set) return options ? arrayReply([]) : nullReply;
  const entries = set.pick(drawPositions(store.draws.prng(), set.size, options?.count ?? 1));
  return options
    ? scoredReply(entries, options.hasValues, store.owner.rules)
    : bulkReply(entries[0]?.key ?? '');
}

function runZscan(store: Store, args: Args): Reply {
  const { cursor, count, matches } = elementScanOptionsOf(store, args, SortedSet);
  const set = store.read(args[0] ?? '', SortedSet);
  const found = set?.scan(cursor, count) ?? { entries: [], next: 0 };
  const entries = found.entries.filter((entry) => matches(entry.key));
  // Only here, and only for a large set, Redis 7.2 still writes 17 digits.
  const format = set?.encoding === 'skiplist' ? formatAllDigits : formatDouble;
  return scanReply(
    found.next,
    entries.flatMap((entry) => [entry.key, format(entry.value, store.owner.rules)]),
  );
}

export const sortedSetCommands: readonly CommandSpec[] = [
  {
    ...removal,
    ...deleting(SortedSet),
    name: 'zrem',
    since: '1.2.0',
    summary: 'Takes the given members out of a sorted set, and returns how many it had.',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree', 'searching'] },
  },
  {
    ...read,
    ...counting(SortedSet),
    name: 'zcard',
    since: '1.2.0',
    summary: 'Counts the members of a sorted set.',
  },
  {
    ...read,
    name: 'zscore',
    arity: 3,
    since: '1.2.0',
    summary: "Reads one member's score, or null if it is missing.",
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '', member = '']) =>
      scoreReply(store.read(key, SortedSet)?.scoreOf(member), store.owner.rules),
  },
  {
    ...read,
    name: 'zmscore',
    arity: -3,
    since: '6.2.0',
    summary: 'Reads the scores of several members, with null for each missing one.',
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree', 'searching'] },
    run: (store, [key = '', ...members]) => {
      const set = store.read(key, SortedSet);
      return arrayReply(
        members.map((member) => scoreReply(set?.scoreOf(member), store.owner.rules)),
      );
    },
  },
  rankCommand('zrank', 'lowest'),
  rankCommand('zrevrank', 'highest'),
  {
    ...read,
    name: 'zrandmember',
    arity: -2,
    since: '6.2.0',
    summary: 'Picks members of a sorted set at random. A negative count allows repeats.',
    cost: { elements: drawnCount, inScripts: ['tree', 'drawing'] },
    run: runZrandMember,
  },
  {
    ...read,
    name: 'zscan',
    arity: -3,
    since: '2.8.0',
    summary:
      "Returns a batch of a sorted set's members and scores, and the cursor for the next batch.",
    cost: { ...elementScanCost, inScripts: ['tree', 'scanning'] },
    run: runZscan,
  },
];
