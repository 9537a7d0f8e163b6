/** SORT and SORT_RO, which sort the elements of a list, set or sorted set. */

import { arrayReply, type ByteString, integerReply, type Reply } from '../../../base/index.ts';
import { type Args, checkBy, readOptions } from '../../arguments/arguments.ts';
import { noLimit, readLimit } from '../../arguments/ranges.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { wholeKeys } from '../../costs/element-estimates.ts';
import { longElementsOfKey } from '../../costs/size-estimates.ts';
import { toDouble, toDoubleInRange } from '../../numbers/doubles.ts';
import { refuseAtLimit, refuseCommand, unlessRefused } from '../../replies/refusal.ts';
import { bulkOrNull } from '../../replies/reply-forms.ts';
import type { Store } from '../../store/store.ts';
import { stepsPerVisit, WorkMeter } from '../../store/work-meter.ts';
import { textOf } from '../../values/chunked-string.ts';
import { Hash } from '../../values/hash.ts';
import { List } from '../../values/list.ts';
import { MemberSet } from '../../values/member-set.ts';
import { joinParts } from '../../values/sequence.ts';
import { SortedSet } from '../../values/sorted-set.ts';

interface SortOptions {
  isDescending: boolean;
  isAlphabetic: boolean;
  offset: number;
  /** The count from LIMIT. Negative means no limit. */
  count: number;
  /** The BY pattern, which names the keys that hold the weights. Null sorts by the elements themselves. */
  by: ByteString | null;
  readonly shown: ByteString[];
  storedIn: ByteString | null;
}

interface Sorting {
  readonly store: Store;
  readonly work: WorkMeter;
}

/**
 * SORT is charged one visit (about a microsecond of work) per this many bytes of BY or GET key names that it looks up,
 * and per `weighedBytesPerVisit` bytes of the values that it sorts.
 */
const lookedUpBytesPerVisit = 256;
const weighedBytesPerVisit = 64;

interface Weighted {
  readonly part: ByteString;
  readonly weight: number | ByteString | undefined;
}

function readSort([, ...words]: Args, isReadOnly: boolean): SortOptions {
  let isDescending = false;
  const shown: ByteString[] = [];
  const given = readOptions(words, {
    asc: () => {
      isDescending = false;
    },
    desc: () => {
      isDescending = true;
    },
    alpha: true,
    limit: readLimit,
    by: (next) => next(),
    get: (next) => shown.push(next()),
    store: !isReadOnly && ((next) => next()),
  });
  const { alpha: isAlphabetic = false, by = null, store: storedIn = null } = given;
  const { offset, count } = given.limit ?? noLimit;
  return { isDescending, isAlphabetic, offset: Math.max(0, offset), count, by, shown, storedIn };
}

/** Returns the key after STORE. For an invalid call, which stores nothing, it is the word after the last `store`. */
function destinationOf(args: Args): ByteString | null {
  const options = unlessRefused(() => readSort(args, false));
  if (options) return options.storedIn;
  return args.findLast((_, at) => at > 1 && args[at - 1]?.toLowerCase() === 'store') ?? null;
}

function collectionAt(store: Store, key: ByteString): List | MemberSet | SortedSet | undefined {
  return store.readAny<List | MemberSet | SortedSet>(key, [List, MemberSet, SortedSet]);
}

/** Returns the positions [from, to) that LIMIT selects among `size` elements. */
function limitIn(size: number, { offset, count }: SortOptions) {
  const from = Math.min(size, offset);
  return { from, to: count < 0 ? size : Math.min(size, from + count) };
}

/** A BY pattern without `*` means "do not sort". */
function isUnsorted({ by }: SortOptions): boolean {
  return by !== null && !by.includes('*');
}

/**
 * Returns how many values the GET patterns of a SORT will look up: one per pattern and element within LIMIT. Returns 0
 * for invalid options or a key of the wrong type. SORT itself does not cap this number; the general cost limit
 * (costs/visits.ts) and the script step limit do.
 * @example countShownValues(store, ['ids', 'limit', '0', '10', 'get', '#', 'get', 'name_*']); // at most 20
 */
function countShownValues(store: Store, args: Args): number {
  const values = unlessRefused(() => {
    const options = readSort(args, false);
    if (options.shown.length === 0) return 0;
    const { from, to } = limitIn(collectionAt(store, args[0] ?? '')?.size ?? 0, options);
    return options.shown.length * (to - from);
  });
  return values ?? 0;
}

/** Returns the elements at the positions [from, to) of a collection's own order. */
function partsOf(value: List | SortedSet, from?: number, to?: number): ByteString[] {
  return value instanceof List
    ? value.slice(from, to)
    : value.slice(from, to).map(({ key }) => key);
}

/**
 * Resolves a BY or GET pattern for one element: `weight_*` reads a key, `object_*->name` reads a hash field, and `#` is
 * the element itself.
 */
function lookUp(
  { store, work }: Sorting,
  pattern: ByteString,
  part: ByteString,
): ByteString | undefined {
  if (pattern === '#') return part;
  work.spend((pattern.length + part.length) / lookedUpBytesPerVisit);
  const star = pattern.indexOf('*');
  if (star < 0) return undefined;
  const arrow = pattern.indexOf('->', star + 1);
  const isField = arrow >= 0 && arrow + 2 < pattern.length;
  const keyEnd = isField ? arrow : pattern.length;
  const key = pattern.slice(0, star) + part + pattern.slice(star + 1, keyEnd);
  const value = store.value(key);
  if (value === undefined && store.owner.events?.reportsMisses) store.announce('m', 'keymiss', key);
  if (isField) return value instanceof Hash ? value.get(pattern.slice(arrow + 2)) : undefined;
  return textOf(value);
}

function weigh(sorting: Sorting, part: ByteString, { by, isAlphabetic }: SortOptions): Weighted {
  const weight = by === null ? part : lookUp(sorting, by, part);
  sorting.work.spend(Math.max(part.length, weight?.length ?? 0) / weighedBytesPerVisit);
  if (isAlphabetic) return { part, weight };
  const { rules } = sorting.store.owner;
  const score = (rules.repliesAs72 ? toDoubleInRange : toDouble)(weight ?? '', rules);
  return {
    part,
    weight: score ?? refuseCommand("ERR One or more scores can't be converted into double"),
  };
}

/** Elements without a weight sort first. Equal numeric weights are ordered by the elements themselves. */
function compare(a: Weighted, b: Weighted, isByPattern: boolean): number {
  if (a.weight !== b.weight) {
    if (a.weight === undefined || b.weight === undefined) return a.weight === undefined ? -1 : 1;
    return a.weight < b.weight ? -1 : 1;
  }
  const isTie = a.part === b.part || (isByPattern && typeof a.weight !== 'number');
  return isTie ? 0 : a.part < b.part ? -1 : 1;
}

/** Returns the elements within LIMIT, in the order that the options ask for. */
function selected(sorting: Sorting, key: ByteString, given: SortOptions): ByteString[] {
  const value = collectionAt(sorting.store, key);
  if (!value) return [];
  const { size } = value;
  const { from, to } = limitIn(size, given);
  const isSet = value instanceof MemberSet;
  if (isUnsorted(given) && !isSet)
    return given.isDescending
      ? partsOf(value, size - to, size - from).reverse()
      : partsOf(value, from, to);
  // Sets have no order of their own, so they are still sorted alphabetically, as Redis does for SORT with STORE.
  const options = isUnsorted(given) ? { ...given, by: null, isAlphabetic: true } : given;
  const sign = given.isDescending ? -1 : 1;
  return (isSet ? joinParts(value.parts()) : partsOf(value))
    .map((part) => weigh(sorting, part, options))
    .sort((a, b) => sign * compare(a, b, options.by !== null))
    .slice(from, to)
    .map(({ part }) => part);
}

/** Rejects an oversized SORT STORE result: GET can repeat one large value, and snapshots would write every copy. */
function checkStored({ owner }: Store, values: readonly (ByteString | undefined)[]): void {
  const { countsSizes, grownBytesMax } = owner.rules;
  const bytes = values.reduce((sum, value) => sum + (value?.length ?? 0), 0);
  if (countsSizes && bytes > owner.usedBytes + grownBytesMax)
    refuseAtLimit('ERR the result is too large to store; take it in parts with LIMIT');
}

function runSort(store: Store, args: Args, isReadOnly: boolean): Reply {
  const options = readSort(args, isReadOnly);
  const { shown, storedIn } = options;
  const sorting = { store, work: new WorkMeter(store) };
  const parts = selected(sorting, args[0] ?? '', options);
  const found =
    shown.length === 0
      ? parts
      : parts.flatMap((part) => shown.map((pattern) => lookUp(sorting, pattern, part)));
  if (storedIn === null) return arrayReply(found.map(bulkOrNull));
  checkStored(store, found);
  const list = List.of(found.map((value) => value ?? ''));
  store.put(storedIn, list);
  return integerReply(list.size);
}

const { read, write } = basesOf('generic');

const common = {
  arity: -2,
  categories: ['dangerous', 'set', 'sortedset', 'list'],
  hasMovableKeys: true,
  readsOtherKeys,
  cost: {
    elements: sortedValues,
    sizes: [longElementsOfKey],
    inScripts: ['thorough', 'slow'],
    scriptSteps: sortSteps,
  },
} as const;

export const sortCommands: readonly CommandSpec[] = [
  {
    ...write,
    ...common,
    name: 'sort',
    since: '1.0.0',
    summary:
      'Orders a list, set or sorted set by its elements or by other keys. Counts as a write, because it can STORE the result.',
    findKeys: (args, rules) => {
      const storedIn = rules.repliesAs72 ? destinationOf(args) : readSort(args, false).storedIn;
      return [args[0] ?? '', storedIn].filter((key) => key !== null);
    },
    access: ['RO access', 'OW update'],
    event: 'sortstore',
    cost: { ...common.cost, multiplies: true },
    check: checkBy((args) => readSort(args, false)),
    run: (store, args) => runSort(store, args, false),
  },
  {
    ...read,
    ...common,
    name: 'sort_ro',
    since: '7.0.0',
    summary: 'Like SORT without STORE, so it counts as a read.',
    run: (store, args) => runSort(store, args, true),
  },
];

/** Returns whether a BY or GET pattern contains `*`, and so reads keys that the command does not name. */
function readsOtherKeys(args: Args): boolean {
  return args.some(
    (arg, at) =>
      at > 1 && ['by', 'get'].includes(args[at - 1]?.toLowerCase() ?? '') && arg.includes('*'),
  );
}

/** Estimates the cost of SORT: the elements that it reaches, plus one lookup per element and GET pattern. */
function sortedValues(store: Store, args: Args): number {
  const reached = store.owner.rules.chargesReachedElements ? reachedElements : wholeKeys;
  return reached(store, args) + countShownValues(store, args);
}

function reachedElements(store: Store, args: Args): number {
  const options = readSort(args, false);
  const value = collectionAt(store, args[0] ?? '');
  const size = value?.size ?? 0;
  const { from, to } = limitIn(size, options);
  return isUnsorted(options) && !(value instanceof MemberSet) ? to - from : size;
}

export function sortSteps(store: Store, args: Args, usualSteps: number): number {
  return usualSteps + stepsPerVisit * countShownValues(store, args);
}
