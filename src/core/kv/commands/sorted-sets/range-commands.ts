/** The commands on ranges of sorted sets. Range syntax is parsed in core/kv/arguments/ranges.ts. */

import { integerReply } from '../../../base/index.ts';
import { type Args, checkBy, readOptions } from '../../arguments/arguments.ts';
import { noLimit, type Range, type RangeKind, rangeOf, readLimit } from '../../arguments/ranges.ts';
import { basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import type { CommandCost } from '../../command-spec/command-cost.ts';
import { inChosenRange, inRangeOf } from '../../costs/element-estimates.ts';
import { longElementsOfKeys, repeatedOptions } from '../../costs/size-estimates.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { type Scored, SortedSet } from '../../values/sorted-set.ts';
import { scoredReply } from './scored-reply.ts';

const { read, write, removal } = basesOf('sorted-set');

/** The ZRANGE options that a variant such as ZREVRANGEBYSCORE implies by its name. */
interface Form {
  readonly kind?: RangeKind;
  readonly isReverse?: boolean;
  /** True for ZRANGESTORE, which does not accept WITHSCORES. */
  readonly isStored?: boolean;
}

interface Selection {
  readonly range: Range;
  readonly isReverse: boolean;
  readonly hasScores: boolean;
  readonly offset: number;
  readonly count: number;
}

function readSelection(args: Args, form: Form, rules: RuleSet): Selection {
  const start = args[1];
  const end = args[2];
  const chosen = { ...form };
  const given = readOptions(args.slice(3), {
    withscores: !form.isStored,
    limit: readLimit,
    rev: form.isReverse === undefined,
    bylex: form.kind === undefined && (() => setKind(chosen, 'member')),
    byscore: form.kind === undefined && (() => setKind(chosen, 'score')),
  });
  const { kind = 'rank', isReverse = given.rev ?? false } = chosen;
  const { offset, count } = given.limit ?? noLimit;
  const hasScores = given.withscores ?? false;
  checkSelection(kind, count, hasScores);
  const isSwapped = isReverse && kind !== 'rank';
  const range = isSwapped ? rangeOf(kind, rules, end, start) : rangeOf(kind, rules, start, end);
  return {
    range: isReverse && !isSwapped ? fromTheEnd(range) : range,
    isReverse,
    hasScores,
    offset,
    count,
  };
}

/** As in Redis, BYSCORE and BYLEX are mutually exclusive and cannot be repeated. */
function setKind(given: { kind?: RangeKind }, kind: RangeKind): void {
  if (given.kind !== undefined) refuseSyntax();
  given.kind = kind;
}

function checkSelection(kind: RangeKind, count: number, hasScores: boolean): void {
  if (kind === 'rank' && count !== -1)
    refuseCommand(
      'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
    );
  if (kind === 'member' && hasScores)
    refuseCommand('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
}

/** Mirrors a range of ranks so that rank 0 is the highest score, as in ZREVRANGE. */
function fromTheEnd(range: Range): Range {
  return (set) => {
    const { from, to } = range(set);
    return { from: set.size - to, to: set.size - from };
  };
}

function select(set: SortedSet | undefined, selection: Selection): Scored[] {
  const { range, isReverse, offset, count } = selection;
  if (!set || offset < 0) return [];
  const { from, to } = range(set);
  const length = Math.min(to - from - offset, count < 0 ? set.size : count);
  if (length <= 0) return [];
  return isReverse
    ? set.slice(to - offset - length, to - offset).reverse()
    : set.slice(from + offset, from + offset + length);
}

function rangeCommand(name: string, since: string, summary: string, form: Form = {}): CommandSpec {
  const cost: CommandCost = {
    elements: form.kind ? inRangeOf[form.kind] : inChosenRange,
    sizes: form.kind === 'rank' ? [] : [repeatedOptions(0)],
    // ZREVRANGEBYLEX omits `quick`, so a script that calls it is charged for the whole set. Older releases did that,
    // and their logs must replay with the same results.
    inScripts: form.kind === 'member' && form.isReverse ? ['tree'] : ['quick', 'tree'],
  };
  return {
    ...read,
    name,
    arity: -4,
    since,
    summary,
    cost,
    run: (store, args) => {
      const selection = readSelection(args, form, store.owner.rules);
      const found = select(store.read(args[0] ?? '', SortedSet), selection);
      return scoredReply(found, selection.hasScores, store.owner.rules);
    },
  };
}

function runRangeStore(store: Store, [to = '', ...args]: Args) {
  const selection = readSelection(args, { isStored: true }, store.owner.rules);
  const result = SortedSet.of(select(store.read(args[0] ?? '', SortedSet), selection));
  store.put(to, result);
  return integerReply(result.size);
}

function countCommand(name: string, kind: RangeKind, since: string, summary: string): CommandSpec {
  return {
    ...read,
    name,
    arity: 4,
    since,
    summary,
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick', 'tree'] },
    run: (store, [key = '', min, max]) => {
      const range = rangeOf(kind, store.owner.rules, min, max);
      const set = store.read(key, SortedSet);
      if (!set) return integerReply(0);
      const { from, to } = range(set);
      return integerReply(Math.max(0, to - from));
    },
  };
}

function removeCommand(name: string, kind: RangeKind, since: string, bounds: string): CommandSpec {
  return {
    ...removal,
    name,
    arity: 4,
    since,
    summary: `Deletes the members of a sorted set that lie between two ${bounds}, and returns how many.`,
    access: 'RW delete',
    cost: { elements: inRangeOf[kind], inScripts: ['tree'] },
    check: checkBy(([, min, max], rules) => rangeOf(kind, rules, min, max)),
    run: (store, [key = '', min, max]) =>
      integerReply(
        store.update(key, SortedSet, (set) => {
          const { from, to } = rangeOf(kind, store.owner.rules, min, max)(set);
          return set.remove(from, Math.max(0, to - from)).length;
        }),
      ),
  };
}

export const rangeCommands: readonly CommandSpec[] = [
  rangeCommand(
    'zrange',
    '1.2.0',
    'Reads part of a sorted set, selected by rank, score or name, in either direction.',
  ),
  rangeCommand(
    'zrevrange',
    '1.2.0',
    'Reads a sorted set between two ranks, where rank 0 has the highest score.',
    {
      kind: 'rank',
      isReverse: true,
    },
  ),
  rangeCommand(
    'zrangebyscore',
    '1.0.5',
    'Reads a sorted set between two scores, from low to high.',
    {
      kind: 'score',
      isReverse: false,
    },
  ),
  rangeCommand(
    'zrevrangebyscore',
    '2.2.0',
    'Reads a sorted set between two scores, from high to low.',
    {
      kind: 'score',
      isReverse: true,
    },
  ),
  rangeCommand(
    'zrangebylex',
    '2.8.9',
    'Reads a sorted set between two names, in byte order. All scores should be equal.',
    {
      kind: 'member',
      isReverse: false,
    },
  ),
  rangeCommand(
    'zrevrangebylex',
    '2.8.9',
    'Reads a sorted set between two names, in descending byte order. All scores should be equal.',
    {
      kind: 'member',
      isReverse: true,
    },
  ),
  {
    ...write,
    name: 'zrangestore',
    arity: -5,
    keys: twoKeys,
    since: '6.2.0',
    summary: 'Like ZRANGE, but writes the members to a destination key and returns their count.',
    access: ['OW update', 'RO access'],
    cost: {
      elements: (store, [, ...args]) => inChosenRange(store, args),
      sizes: [longElementsOfKeys, repeatedOptions(1)],
      multiplies: true,
      inScripts: ['thorough', 'tree', 'slow'],
    },
    check: checkBy(([, ...args], rules) => readSelection(args, { isStored: true }, rules)),
    run: runRangeStore,
  },
  countCommand(
    'zcount',
    'score',
    '2.0.0',
    'Counts the members whose score lies between two bounds.',
  ),
  countCommand(
    'zlexcount',
    'member',
    '2.8.9',
    'Counts the members whose name lies between two bounds. All scores should be equal.',
  ),
  removeCommand('zremrangebyrank', 'rank', '2.0.0', 'ranks'),
  removeCommand('zremrangebyscore', 'score', '1.2.0', 'scores'),
  removeCommand('zremrangebylex', 'member', '2.8.9', 'names'),
];
