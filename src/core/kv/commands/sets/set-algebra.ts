/** The commands that combine several sets: intersections, unions and differences. */

import { arrayReply, bulkReply, integerReply, type Reply } from '../../../base/index.ts';
import { type Args, checkBy, countOf, positiveOf, readOptions } from '../../arguments/arguments.ts';
import { allKeys, basesOf, type CommandSpec, keysAfterCount } from '../../command-spec/command.ts';
import { combinedMembers, countedKeys, type SetOperation } from '../../costs/element-estimates.ts';
import { longElementsOfKeys, subtractedFrom } from '../../costs/size-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { type DictionaryEntry, joinEntries } from '../../values/dictionary.ts';
import { MemberSet } from '../../values/member-set.ts';
import { joinParts } from '../../values/sequence.ts';

type Sets = readonly (MemberSet | undefined)[];
type Members = DictionaryEntry<null>[];

const { read, write } = basesOf('set');

/** Returns up to `countMax` members that are in every set, among the first `walkedMax` of the smallest set. */
function intersection(
  sets: Sets,
  countMax = Number.POSITIVE_INFINITY,
  walkedMax = Number.POSITIVE_INFINITY,
): Members {
  if (!sets.every((set) => set !== undefined)) return [];
  const [smallest, ...others] = sets.toSorted((a, b) => a.size - b.size);
  const finders = others.map((set) => set.finder());
  const members: Members = [];
  let walked = 0;
  for (const part of smallest?.entries() ?? [])
    for (const entry of part) {
      walked += 1;
      if (walked > walkedMax) return members;
      if (finders.every((find) => find(entry))) members.push(entry);
      if (members.length >= countMax) return members;
    }
  return members;
}

function union(sets: Sets): Members {
  return joinEntries(
    sets.map((set) => joinParts(set?.entries() ?? [])),
    () => null,
  );
}

function difference([first, ...others]: Sets): Members {
  const finders = others.map((set) => set?.finder());
  const members: Members = [];
  for (const part of first?.entries() ?? [])
    for (const entry of part) if (!finders.some((find) => find?.(entry))) members.push(entry);
  return members;
}

const operations = { inter: intersection, union, diff: difference };

function combine(store: Store, keys: Args, operation: SetOperation): Members {
  return operations[operation](keys.map((key) => store.read(key, MemberSet)));
}

/** Builds the two commands for a set operation, such as SINTER and SINTERSTORE. */
function commandsFor(operation: SetOperation, which: string): readonly CommandSpec[] {
  const name = `s${operation}`;
  return [
    {
      ...read,
      name,
      arity: -2,
      keys: allKeys,
      since: '1.0.0',
      summary: `Lists the members that are ${which}.`,
      cost: {
        elements: combinedMembers(operation, (keys) => keys),
        sizes: [longElementsOfKeys, ...(operation === 'diff' ? [subtractedFrom(0)] : [])],
        inScripts: ['thorough', 'slow'],
      },
      run: (store, keys) =>
        arrayReply(MemberSet.listed(combine(store, keys, operation)).map(bulkReply), 'set'),
    },
    {
      ...write,
      name: `${name}store`,
      arity: -3,
      keys: allKeys,
      since: '1.0.0',
      summary: `Like ${name.toUpperCase()}, but writes the members to a destination key and returns their count.`,
      access: [operation === 'inter' ? 'RW update' : 'OW update', 'RO access'],
      cost: {
        elements: combinedMembers(operation, (args) => args.slice(1)),
        sizes: [longElementsOfKeys, ...(operation === 'diff' ? [subtractedFrom(1)] : [])],
        multiplies: true,
        inScripts: ['thorough', 'slow'],
      },
      run: (store, [to = '', ...keys]) => {
        const result = MemberSet.of(combine(store, keys, operation));
        store.put(to, result);
        return integerReply(result.size);
      },
    },
  ];
}

function readInterCard([keyCount, ...rest]: Args) {
  const count = positiveOf(keyCount, 'ERR numkeys should be greater than 0');
  if (count > rest.length) refuseCommand("ERR Number of keys can't be greater than number of args");
  const { limit = 0 } = readOptions(rest.slice(count), {
    limit: (next) => countOf(next(), "ERR LIMIT can't be negative"),
  });
  return { keys: rest.slice(0, count), countMax: limit === 0 ? Number.POSITIVE_INFINITY : limit };
}

function runInterCard(store: Store, args: Args): Reply {
  const { keys, countMax } = readInterCard(args);
  const sets = keys.map((key) => store.read(key, MemberSet));
  return integerReply(intersection(sets, countMax).length);
}

function reachesLimit(store: Store, args: Args, walkedMax: number): boolean {
  const { keys, countMax } = readInterCard(args);
  const sets = keys.map((key) => store.read(key, MemberSet));
  return countMax <= walkedMax && intersection(sets, countMax, walkedMax).length === countMax;
}

export const setAlgebraCommands: readonly CommandSpec[] = [
  ...commandsFor('inter', 'in all the given sets'),
  ...commandsFor('union', 'in any of the given sets'),
  ...commandsFor('diff', 'in the first set and in none of the others'),
  {
    ...read,
    name: 'sintercard',
    arity: -3,
    keys: keysAfterCount(1),
    since: '7.0.0',
    summary: 'Counts the members that are in all the given sets, stopping at LIMIT.',
    cost: {
      elements: combinedMembers('inter', countedKeys(0), reachesLimit),
      sizes: [longElementsOfKeys],
      inScripts: ['thorough', 'slow'],
    },
    check: checkBy(readInterCard),
    run: runInterCard,
  },
];
