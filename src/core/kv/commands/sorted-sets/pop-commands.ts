/** ZPOPMIN, ZPOPMAX, ZMPOP and their blocking forms, which pop the lowest- or highest-scored members. */

import { arrayReply, type ByteString } from '../../../base/index.ts';
import { checkBy, popCountOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { countAfterKey, poppedCount } from '../../costs/element-estimates.ts';
import type { Store } from '../../store/store.ts';
import { type Scored, SortedSet } from '../../values/sorted-set.ts';
import { blockingMultiPop, blockingPop, multiPop, type Popping } from '../popping.ts';
import { pairOf, scoredReply } from './scored-reply.ts';

type ScoreEnd = 'min' | 'max';

const { removal } = basesOf('sorted-set');

/** Removes up to `countMax` members from one end, and returns them in pop order. */
function pop(store: Store, key: ByteString, end: ScoreEnd, countMax: number): Scored[] {
  return store.update(key, SortedSet, (set) => {
    const count = Math.min(countMax, set.size);
    return end === 'min' ? set.remove(0, count) : set.remove(set.size - count, count).reverse();
  });
}

function popCommand(name: string, end: ScoreEnd, which: string): CommandSpec {
  return {
    ...removal,
    name,
    arity: -2,
    since: '5.0.0',
    summary: `Takes one member, or up to a given count, off the ${which} end of a sorted set.`,
    categories: ['fast'],
    access: 'RW access delete',
    cost: { elements: countAfterKey, inScripts: ['quick', 'tree'] },
    check: checkBy(popCountOf),
    run: (store, args) => {
      const count = popCountOf(args);
      const popped = pop(store, args[0] ?? '', end, count ?? 1);
      const { rules } = store.owner;
      if (count !== null) return scoredReply(popped, true, rules);
      return arrayReply(popped.flatMap((entry) => pairOf(entry, rules)));
    },
  };
}

const sortedSets: Popping<ScoreEnd> = {
  type: 'zset',
  collection: SortedSet,
  ends: ['min', 'max'],
  event: (end) => `zpop${end}`,
  pop: (store, key, end, count) => {
    const pairs = pop(store, key, end, count ?? 1).map((entry) => pairOf(entry, store.owner.rules));
    return count === null ? pairs.flat() : [arrayReply(pairs.map((pair) => arrayReply(pair)))];
  },
};

function blockingCommand(name: string, end: ScoreEnd, which: string): CommandSpec {
  return {
    ...removal,
    ...blockingPop(sortedSets, end),
    name,
    since: '5.0.0',
    summary: `Takes one member off the ${which} end of the first non-empty sorted set, waiting up to a timeout for one.`,
    categories: ['fast', 'blocking'],
  };
}

export const popCommands: readonly CommandSpec[] = [
  popCommand('zpopmin', 'min', 'low'),
  popCommand('zpopmax', 'max', 'high'),
  {
    ...removal,
    ...multiPop(sortedSets),
    name: 'zmpop',
    summary: 'Takes members off the low or high end of the first non-empty sorted set.',
    cost: { elements: poppedCount, inScripts: ['tree'] },
  },
  blockingCommand('bzpopmin', 'min', 'low'),
  blockingCommand('bzpopmax', 'max', 'high'),
  {
    ...removal,
    ...blockingMultiPop(sortedSets),
    name: 'bzmpop',
    summary: 'Like ZMPOP, but waits up to a timeout while all the sorted sets are empty.',
  },
];
