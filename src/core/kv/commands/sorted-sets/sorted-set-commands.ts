/** The commands on members of a sorted set. Those on ranges are in range-commands.ts. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  nullArrayReply,
  nullReply,
  type Reply,
} from '../../../base/index.js';
import { type CommandSpec, oneKey } from '../../command-spec/command.js';
import { drawnCount, upToOption } from '../../costs/element-estimates.js';
import { comparedArguments, repeatedOptions } from '../../costs/size-estimates.js';
import { formatDouble } from '../../numbers/doubles.js';
import { wrongArity } from '../../replies/command-errors.js';
import { refuseSyntax } from '../../replies/refusal.js';
import { drawCountOf, drawPositions } from '../../store/random.js';
import type { Store } from '../../store/store.js';
import { SortedSet } from '../../values/sorted-set.js';
import { scanOptionsOf, scanReply } from '../scanning.js';
import { elementScanSteps } from '../scripts/command-steps.js';
import { scoredReply, scoreReply } from './scored-reply.js';

type Args = readonly ByteString[];

const common = { group: 'sorted-set', keys: oneKey, growsMemory: false } as const;
const read = { ...common, kind: 'read' } as const;

function runZrem(store: Store, [key = '', ...members]: Args): Reply {
  return integerReply(
    store.update(key, SortedSet, (set) => members.filter((member) => set.delete(member)).length),
  );
}

function rankCommand(name: string, first: 'lowest' | 'highest'): CommandSpec {
  return {
    ...read,
    name,
    arity: -3,
    arityBefore72: 3,
    since: '2.0.0',
    summary: `Returns the rank of a member in a sorted set, the ${first} score first.`,
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree'] },
    run: (store, [key = '', member = '', option, ...rest]) => {
      if (rest.length > 0) return wrongArity(name);
      if (option !== undefined && option.toLowerCase() !== 'withscore') refuseSyntax();
      const set = store.read(key, SortedSet);
      const fromLowest = set?.rankOf(member);
      if (!set || fromLowest === undefined) return option ? nullArrayReply : nullReply;
      const rank = integerReply(first === 'lowest' ? fromLowest : set.size - 1 - fromLowest);
      return option ? arrayReply([rank, scoreReply(set.scoreOf(member))]) : rank;
    },
  };
}

function randomOptionsOf([, count, option, ...rest]: Args) {
  if (count === undefined) return null;
  const drawn = drawCountOf(count);
  const isKnown = option === undefined || option.toLowerCase() === 'withscores';
  if (!isKnown || rest.length > 0) refuseSyntax();
  return { count: drawn, hasScores: option !== undefined };
}

function runZrandMember(store: Store, args: Args): Reply {
  const options = randomOptionsOf(args);
  const set = store.read(args[0] ?? '', SortedSet);
  if (!set) return options ? arrayReply([]) : nullReply;
  const entries = set.pick(drawPositions(store.draws.prng(), set.size, options?.count ?? 1));
  return options ? scoredReply(entries, options.hasScores) : bulkReply(entries[0]?.key ?? '');
}

function runZscan(store: Store, [key = '', ...words]: Args): Reply {
  const { cursor, count, matches } = scanOptionsOf(store, words);
  const found = store.read(key, SortedSet)?.scan(cursor, count) ?? { entries: [], next: 0 };
  const entries = found.entries.filter((entry) => matches(entry.key));
  return scanReply(
    found.next,
    entries.flatMap((entry) => [entry.key, formatDouble(entry.value)]),
  );
}

export const sortedSetCommands: readonly CommandSpec[] = [
  {
    ...common,
    kind: 'write',
    name: 'zrem',
    arity: -3,
    since: '1.2.0',
    summary: 'Removes members from a sorted set, and the set with its last member.',
    categories: ['fast'],
    access: 'RW delete',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree', 'searching'] },
    run: runZrem,
  },
  {
    ...read,
    name: 'zcard',
    arity: 2,
    since: '1.2.0',
    summary: 'Returns the number of members in a sorted set.',
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '']) => integerReply(store.read(key, SortedSet)?.size ?? 0),
  },
  {
    ...read,
    name: 'zscore',
    arity: 3,
    since: '1.2.0',
    summary: 'Returns the score of a member in a sorted set.',
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '', member = '']) =>
      scoreReply(store.read(key, SortedSet)?.scoreOf(member)),
  },
  {
    ...read,
    name: 'zmscore',
    arity: -3,
    since: '6.2.0',
    summary: 'Returns the scores of members in a sorted set.',
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'tree', 'searching'] },
    run: (store, [key = '', ...members]) => {
      const set = store.read(key, SortedSet);
      return arrayReply(members.map((member) => scoreReply(set?.scoreOf(member))));
    },
  },
  rankCommand('zrank', 'lowest'),
  rankCommand('zrevrank', 'highest'),
  {
    ...read,
    name: 'zrandmember',
    arity: -2,
    since: '6.2.0',
    summary: 'Returns random members of a sorted set.',
    cost: { elements: drawnCount, inScripts: ['tree', 'drawing'] },
    run: runZrandMember,
  },
  {
    ...read,
    name: 'zscan',
    arity: -3,
    since: '2.8.0',
    summary: 'Iterates over members and scores of a sorted set.',
    cost: {
      elements: upToOption('count', 10),
      sizes: [repeatedOptions(0)],
      inScripts: ['tree', 'scanning'],
      scriptSteps: elementScanSteps,
    },
    run: runZscan,
  },
];
