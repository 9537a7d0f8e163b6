/** ZPOPMIN, ZPOPMAX and ZMPOP, which remove and return the lowest- or highest-scored members of a sorted set. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  nullArrayReply,
  type Reply,
} from '../../../base/index.js';
import { checkBy, countOf } from '../../arguments/arguments.js';
import { readMultiPop } from '../../arguments/multi-pop.js';
import { type CommandSpec, keysAfterCount, oneKey } from '../../command-spec/command.js';
import { countAfterKey, poppedCount } from '../../costs/element-estimates.js';
import { refuseSyntax } from '../../replies/refusal.js';
import type { Store } from '../../store/store.js';
import { type Scored, SortedSet } from '../../values/sorted-set.js';
import { pairOf, scoredReply } from './scored-reply.js';

type Args = readonly ByteString[];
export type ScoreEnd = 'min' | 'max';

const write = { kind: 'write', group: 'sorted-set', growsMemory: false } as const;

/** Removes up to `countMax` members from one end, and returns them in pop order. */
export function pop(store: Store, key: ByteString, end: ScoreEnd, countMax: number): Scored[] {
  return store.update(key, SortedSet, (set) => {
    const count = Math.min(countMax, set.size);
    return end === 'min' ? set.remove(0, count) : set.remove(set.size - count, count).reverse();
  });
}

function popCountOf([, count, ...rest]: Args): number | null {
  if (rest.length > 0) refuseSyntax();
  return count === undefined ? null : countOf(count);
}

function popCommand(name: string, end: ScoreEnd, which: string): CommandSpec {
  return {
    ...write,
    name,
    arity: -2,
    keys: oneKey,
    since: '5.0.0',
    summary: `Returns the ${which} members of a sorted set after removing them.`,
    categories: ['fast'],
    access: 'RW access delete',
    cost: { elements: countAfterKey, inScripts: ['quick', 'tree'] },
    check: checkBy(popCountOf),
    run: (store, args) => {
      const count = popCountOf(args);
      const popped = pop(store, args[0] ?? '', end, count ?? 1);
      return count === null ? arrayReply(popped.flatMap(pairOf)) : scoredReply(popped, true);
    },
  };
}

export function readScorePop(args: Args): ReturnType<typeof readMultiPop<ScoreEnd>> {
  return readMultiPop<ScoreEnd>(args, ['min', 'max']);
}

function runZmpop(store: Store, args: Args): Reply {
  const { keys, end, count } = readScorePop(args);
  const key = keys.find((candidate) => store.read(candidate, SortedSet));
  if (key === undefined) return nullArrayReply;
  const popped = pop(store, key, end, count).map((entry) => arrayReply(pairOf(entry)));
  return arrayReply([bulkReply(key), arrayReply(popped)]);
}

export const popCommands: readonly CommandSpec[] = [
  popCommand('zpopmin', 'min', 'lowest-scoring'),
  popCommand('zpopmax', 'max', 'highest-scoring'),
  {
    ...write,
    name: 'zmpop',
    arity: -4,
    keys: keysAfterCount(1),
    since: '7.0.0',
    summary: 'Removes members from the first sorted set that is not empty, and returns them.',
    access: 'RW access delete',
    event: (args) => `zpop${readMultiPop(args, ['min', 'max']).end}`,
    cost: { elements: poppedCount, inScripts: ['tree'] },
    check: checkBy(readScorePop),
    run: runZmpop,
  },
];
