/** The commands that pop from the first key that is not empty, in the form that lists and sorted sets share. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  nullArrayReply,
  type Reply,
} from '../../base/index.ts';
import { type Args, checkBy, positiveOf, readOptions } from '../arguments/arguments.ts';
import { type CommandSpec, keysAfterCount } from '../command-spec/command.ts';
import { poppedCount } from '../costs/element-estimates.ts';
import { refuseSyntax } from '../replies/refusal.ts';
import type { RuleSet } from '../rule-sets.ts';
import type { Store } from '../store/store.ts';
import type { Collection, CollectionType } from '../values/collection.ts';
import { timeoutOf, waitReply, withLastTimeout } from './waiting.ts';

/** How to pop from one type of collection. */
export interface Popping<End extends string> {
  readonly type: CollectionType;
  readonly collection: new () => Collection;
  readonly ends: readonly End[];
  event(end: End): string;
  /** Pops from a key that exists, and returns the items that follow the key in the reply. */
  pop(store: Store, key: ByteString, end: End, count: number | null): readonly Reply[];
}

interface Pop<End> {
  readonly keys: Args;
  readonly end: End;
  /** Null for a command that takes no count. */
  readonly count: number | null;
}

function readPop<End extends string>({ ends }: Popping<End>, [keyCount, ...rest]: Args): Pop<End> {
  const keys = positiveOf(keyCount, 'ERR numkeys should be greater than 0');
  const end = ends.find((known) => known === rest[keys]?.toLowerCase()) ?? refuseSyntax();
  let count: number | null = null;
  readOptions(rest.slice(keys + 1), {
    count: (next) => {
      if (count !== null) refuseSyntax();
      count = positiveOf(next(), 'ERR count should be greater than 0');
    },
  });
  return { keys: rest.slice(0, keys), end, count: count ?? 1 };
}

/** Returns null if none of the keys exists. */
function popFirst<End extends string>(from: Popping<End>, store: Store, pop: Pop<End>) {
  const key = pop.keys.find((each) => store.read(each, from.collection));
  if (key === undefined) return null;
  return arrayReply([bulkReply(key), ...from.pop(store, key, pop.end, pop.count)]);
}

/** Returns what the specs of LMPOP and ZMPOP share. */
export function multiPop<End extends string>(from: Popping<End>) {
  return {
    arity: -4,
    keys: keysAfterCount(1),
    since: '7.0.0',
    access: 'RW access delete',
    event: (args) => from.event(readPop(from, args).end),
    cost: { elements: poppedCount },
    check: checkBy((args) => readPop(from, args)),
    run: (store, args) => popFirst(from, store, readPop(from, args)) ?? nullArrayReply,
  } satisfies Partial<CommandSpec>;
}

/** Returns what the specs of BLMPOP and BZMPOP share. */
export function blockingMultiPop<End extends string>(from: Popping<End>) {
  const read = ([timeout, ...args]: Args, rules: RuleSet) => {
    // Redis reports a wrong timeout last, but earlier rule sets report it first.
    if (!rules.repliesAs72) timeoutOf(timeout, rules);
    return { pop: readPop(from, args), timeoutMs: timeoutOf(timeout, rules) };
  };
  return {
    ...multiPop(from),
    arity: -5,
    keys: keysAfterCount(2),
    categories: ['blocking'],
    timeout: () => ({ at: 0, unitMs: 1000 }),
    event: ([, ...args]) => from.event(readPop(from, args).end),
    check: checkBy(read),
    run: (store, args) => {
      const { pop, timeoutMs } = read(args, store.owner.rules);
      const popped = popFirst(from, store, pop);
      const countMax = pop.count ?? 1;
      return popped ?? waitReply(from.type, { keys: pop.keys, countMax, timeoutMs, args });
    },
  } satisfies Partial<CommandSpec>;
}

/** Returns what the specs of BLPOP, BRPOP, BZPOPMIN and BZPOPMAX share. */
export function blockingPop<End extends string>(from: Popping<End>, end: End) {
  return {
    ...withLastTimeout,
    arity: -3,
    keys: { first: 1, last: -2, step: 1 },
    access: 'RW access delete',
    event: from.event(end),
    run: (store, args) => {
      const timeoutMs = timeoutOf(args.at(-1), store.owner.rules);
      const keys = args.slice(0, -1);
      const popped = popFirst(from, store, { keys, end, count: null });
      return popped ?? waitReply(from.type, { keys, timeoutMs, args });
    },
  } satisfies Partial<CommandSpec>;
}
