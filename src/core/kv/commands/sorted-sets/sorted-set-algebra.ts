/** ZUNION, ZINTER, ZDIFF and their variants. Plain sets are valid inputs, with a score of 1 for each member. */

import { type ByteString, integerReply } from '../../../base/index.ts';
import { type Args, checkBy, countOf, numberOf, readOptions } from '../../arguments/arguments.ts';
import { type CommandSpec, keysAfterCount } from '../../command-spec/command.ts';
import { combinedMembers, countedKeys, type SetOperation } from '../../costs/element-estimates.ts';
import { longElementsOfKeys, subtractedFrom } from '../../costs/size-estimates.ts';
import { parseDouble } from '../../numbers/doubles.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { joinEntries, withValue } from '../../values/dictionary.ts';
import { MemberSet } from '../../values/member-set.ts';
import { joinParts } from '../../values/sequence.ts';
import { inScoreOrder, type Scored, SortedSet } from '../../values/sorted-set.ts';
import { scoredReply } from './scored-reply.ts';

type Aggregate = (a: number, b: number) => number;

/** Describes one command: its set operation, and whether it stores or counts the result. */
interface Form {
  readonly name: string;
  readonly operation: SetOperation;
  readonly isStored?: boolean;
  readonly isCounted?: boolean;
}

interface Combination {
  readonly keys: readonly ByteString[];
  readonly weights: readonly number[];
  readonly aggregate: Aggregate;
  readonly hasScores: boolean;
  readonly countMax: number;
  /** How many members of its smallest set an intersection looks up at most. */
  readonly walkedMax?: number;
}

/** An input set, whose scores are multiplied by `weight`. */
interface Source {
  readonly set: MemberSet | SortedSet;
  readonly weight: number;
}

const aggregates: ReadonlyMap<string, Aggregate> = new Map([
  // As in Redis, +inf plus -inf is 0 instead of NaN.
  ['sum', (a, b) => (Number.isNaN(a + b) ? 0 : a + b)],
  // biome-ignore-start lint/complexity/useMathMinMax: as in Redis, the first of 0 and -0 wins
  ['min', (a, b) => (b < a ? b : a)],
  ['max', (a, b) => (b > a ? b : a)],
  // biome-ignore-end lint/complexity/useMathMinMax: see above
] as const);

function readCombination(
  [keyCount, ...rest]: Args,
  form: Form,
  rules: RuleSet,
  store?: Store,
): Combination {
  const count = numberOf(keyCount);
  if (count < 1) refuseCommand(`ERR at least 1 input key is needed for '${form.name}' command`);
  if (count > rest.length) refuseSyntax();
  const keys = rest.slice(0, count);
  // Redis reports a key of the wrong type before a wrong option.
  if (store && rules.repliesAs72) for (const key of keys) inputAt(store, key);
  const isWeighted = form.operation !== 'diff' && !form.isCounted;
  let countMax = Number.POSITIVE_INFINITY;
  const given = readOptions(rest.slice(count), {
    weights: isWeighted && ((next) => keys.map(next).map((text) => weightOf(text, rules))),
    aggregate: isWeighted && ((next) => aggregates.get(next().toLowerCase()) ?? refuseSyntax()),
    withscores: !form.isStored && !form.isCounted,
    limit:
      form.isCounted === true &&
      ((next) => {
        countMax = countOf(next(), "ERR LIMIT can't be negative") || countMax;
      }),
  });
  const { weights = keys.map(() => 1), aggregate = aggregates.get('sum') as Aggregate } = given;
  return { keys, weights, aggregate, hasScores: given.withscores ?? false, countMax };
}

function weightOf(text: ByteString, rules: RuleSet): number {
  return parseDouble(text, rules) ?? refuseCommand('ERR weight value is not a float');
}

function inputAt(store: Store, key: ByteString): MemberSet | SortedSet | undefined {
  return store.readAny<MemberSet | SortedSet>(key, [MemberSet, SortedSet]);
}

function sourcesOf(store: Store, { keys, weights }: Combination): (Source | null)[] {
  return keys.map((key, at) => {
    const set = inputAt(store, key);
    return set ? { set, weight: weights[at] as number } : null;
  });
}

/** Yields batches of an input set's members with their weighted scores, ordered by the members' hashes. */
function* partsOf(source: Source | null | undefined): Generator<readonly Scored[], undefined> {
  if (!source) return;
  const { set, weight } = source;
  if (set instanceof SortedSet)
    for (const part of set.entries())
      yield part.map((entry) => withValue(entry, weighted(entry.value, weight)));
  else
    for (const part of set.entries())
      yield part.map(({ hash, key }) => ({ hash, key, value: weight }));
}

/** As in Redis, zero times infinity is 0 instead of NaN. */
function weighted(score: number, weight: number): number {
  const product = score * weight;
  return Number.isNaN(product) ? 0 : product;
}

/** Returns a function that looks up a member's weighted score in `source`. */
function scoreFinder(source: Source | null): (other: Scored) => number | undefined {
  if (!source) return () => undefined;
  const { set, weight } = source;
  const find = set.finder();
  return (other) => {
    const found = find(other);
    return found && (found.value ?? 1) * weight;
  };
}

function unite(sources: readonly (Source | null)[], { aggregate }: Combination): Scored[] {
  return joinEntries(
    sources.map((source) => joinParts(partsOf(source))),
    aggregate,
  );
}

function intersect(
  [smallest, ...others]: readonly (Source | null)[],
  { aggregate, countMax, walkedMax = Number.POSITIVE_INFINITY }: Combination,
): Scored[] {
  const finders = others.map(scoreFinder);
  const aggregateOf = (entry: Scored) => {
    let score = entry.value;
    for (const scoreIn of finders) {
      const found = scoreIn(entry);
      if (found === undefined) return undefined;
      score = aggregate(score, found);
    }
    return score;
  };
  const common: Scored[] = [];
  let walked = 0;
  for (const part of partsOf(smallest))
    for (const entry of part) {
      walked += 1;
      if (walked > walkedMax) return common;
      const score = aggregateOf(entry);
      if (score !== undefined) common.push(withValue(entry, score));
      if (common.length >= countMax) return common;
    }
  return common;
}

function subtract([first, ...others]: readonly (Source | null)[]): Scored[] {
  const finders = others.map(scoreFinder);
  const left: Scored[] = [];
  for (const part of partsOf(first))
    for (const entry of part)
      if (finders.every((scoreIn) => scoreIn(entry) === undefined)) left.push(entry);
  return left;
}

function combine(store: Store, operation: SetOperation, combination: Combination): Scored[] {
  const sources = sourcesOf(store, combination);
  if (operation === 'diff') return subtract(sources);
  // Smallest set first. The order is observable, because floating point addition is not associative.
  sources.sort((a, b) => (a?.set.size ?? 0) - (b?.set.size ?? 0));
  return (operation === 'union' ? unite : intersect)(sources, combination);
}

const common = { group: 'sorted-set', arity: -3, keys: keysAfterCount(1) } as const;

function combineCommand(operation: SetOperation, which: string): CommandSpec {
  const form = { name: `z${operation}`, operation };
  return {
    ...common,
    name: form.name,
    kind: 'read',
    growsMemory: false,
    since: '6.2.0',
    summary: `Lists, by score, the members that are ${which}.`,
    cost: {
      elements: combinedMembers(operation, countedKeys(0)),
      sizes: [longElementsOfKeys, ...(operation === 'diff' ? [subtractedFrom(1)] : [])],
      inScripts: ['thorough', 'tree', 'slow'],
    },
    run: (store, args) => {
      const combination = readCombination(args, form, store.owner.rules, store);
      const found = combine(store, operation, combination);
      // A result that is not stored never becomes a listpack, and so keeps the sign of a zero.
      const result = store.owner.rules.repliesAs72 ? inScoreOrder(found) : SortedSet.listed(found);
      return scoredReply(result, combination.hasScores, store.owner.rules);
    },
  };
}

function storeCommand(operation: SetOperation, since: string): CommandSpec {
  const form = { name: `z${operation}store`, operation, isStored: true };
  return {
    ...common,
    name: form.name,
    kind: 'write',
    growsMemory: true,
    arity: -4,
    keys: { first: 1, last: 1, step: 1, countAt: 2 },
    since,
    summary: `Like Z${operation.toUpperCase()}, but writes the members to a destination key and returns their count.`,
    access: ['OW update', 'RO access'],
    cost: {
      elements: combinedMembers(operation, countedKeys(1)),
      sizes: [longElementsOfKeys, ...(operation === 'diff' ? [subtractedFrom(2)] : [])],
      multiplies: true,
      inScripts: ['thorough', 'tree', 'slow'],
    },
    run: (store, [to = '', ...args]) => {
      const result = SortedSet.of(
        combine(store, operation, readCombination(args, form, store.owner.rules, store)),
      );
      store.put(to, result);
      return integerReply(result.size);
    },
  };
}

const counted: Form = { name: 'zintercard', operation: 'inter', isCounted: true };

function reachesLimit(store: Store, args: Args, walkedMax: number): boolean {
  const combination = { ...readCombination(args, counted, store.owner.rules), walkedMax };
  const { countMax } = combination;
  return countMax <= walkedMax && combine(store, 'inter', combination).length === countMax;
}

export const sortedSetAlgebraCommands: readonly CommandSpec[] = [
  combineCommand('union', 'in any of the given sorted sets'),
  combineCommand('inter', 'in all the given sorted sets'),
  combineCommand('diff', 'in the first sorted set and in none of the others'),
  storeCommand('union', '2.0.0'),
  storeCommand('inter', '2.0.0'),
  storeCommand('diff', '6.2.0'),
  {
    ...common,
    name: counted.name,
    kind: 'read',
    growsMemory: false,
    since: '7.0.0',
    summary: 'Counts the members that are in all the given sorted sets, stopping at LIMIT.',
    cost: {
      elements: combinedMembers('inter', countedKeys(0), reachesLimit),
      sizes: [longElementsOfKeys],
      inScripts: ['thorough', 'tree', 'slow'],
    },
    check: checkBy((args, rules) => rules.repliesAs72 || readCombination(args, counted, rules)),
    run: (store, args) =>
      integerReply(
        combine(store, 'inter', readCombination(args, counted, store.owner.rules, store)).length,
      ),
  },
];
