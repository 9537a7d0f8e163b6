/** BZPOPMIN, BZPOPMAX and BZMPOP, which block until a sorted set has a member to pop. */

import { arrayReply, type ByteString, bulkReply, type Reply } from '../../../base/index.js';
import { checkBy } from '../../arguments/arguments.js';
import { readMultiPop } from '../../arguments/multi-pop.js';
import { type CommandSpec, keysAfterCount } from '../../command-spec/command.js';
import { poppedCount } from '../../costs/element-estimates.js';
import type { Store } from '../../store/store.js';
import { SortedSet } from '../../values/sorted-set.js';
import { timeoutOf, waitReply } from '../waiting.js';
import { pop, readScorePop, type ScoreEnd } from './pop-commands.js';
import { pairOf } from './scored-reply.js';

type Args = readonly ByteString[];

const write = {
  kind: 'write',
  group: 'sorted-set',
  growsMemory: false,
  timeout: (args) => ({ at: args.length - 1, unitMs: 1000 }),
} as const satisfies Partial<CommandSpec>;

function popCommand(name: string, end: ScoreEnd, which: string): CommandSpec {
  return {
    ...write,
    name,
    arity: -3,
    keys: { first: 1, last: -2, step: 1 },
    since: '5.0.0',
    summary: `Pops the ${which} member of a sorted set, or waits for one.`,
    categories: ['fast', 'blocking'],
    access: 'RW access delete',
    event: `zpop${end}`,
    isRefusedInScripts: true,
    cost: { elements: null },
    check: checkBy((args) => timeoutOf(args.at(-1))),
    run: (store, args) => {
      const timeoutMs = timeoutOf(args.at(-1));
      const keys = args.slice(0, -1);
      const key = keys.find((each) => store.read(each, SortedSet));
      if (key === undefined) return waitReply(store, 'zset', { keys, timeoutMs, args });
      return arrayReply([bulkReply(key), ...pop(store, key, end, 1).flatMap(pairOf)]);
    },
  };
}

function runMultiPop(store: Store, args: Args): Reply {
  const [timeout, ...rest] = args;
  const timeoutMs = timeoutOf(timeout);
  const { keys, end, count } = readScorePop(rest);
  const key = keys.find((each) => store.read(each, SortedSet));
  if (key === undefined) return waitReply(store, 'zset', { keys, timeoutMs, args });
  const popped = pop(store, key, end, count).map((entry) => arrayReply(pairOf(entry)));
  return arrayReply([bulkReply(key), arrayReply(popped)]);
}

export const sortedSetBlockingCommands: readonly CommandSpec[] = [
  popCommand('bzpopmin', 'min', 'lowest-scoring'),
  popCommand('bzpopmax', 'max', 'highest-scoring'),
  {
    ...write,
    name: 'bzmpop',
    timeout: () => ({ at: 0, unitMs: 1000 }),
    arity: -5,
    keys: keysAfterCount(2),
    since: '7.0.0',
    summary: 'Pops members from the first sorted set that is not empty, or waits for one.',
    categories: ['blocking'],
    access: 'RW access delete',
    event: ([, ...args]) => `zpop${readMultiPop(args, ['min', 'max']).end}`,
    cost: { elements: poppedCount },
    check: checkBy(([timeout, ...args]) => [timeoutOf(timeout), readScorePop(args)]),
    run: runMultiPop,
  },
];
