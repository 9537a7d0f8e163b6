/** The commands on one set, and SMOVE. Those that combine several sets are in set-algebra.ts. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  nullReply,
  type Reply,
} from '../../../base/index.js';
import { checkBy, countOf } from '../../arguments/arguments.js';
import { type CommandSpec, oneKey } from '../../command-spec/command.js';
import { countAfterKey, drawnCount, upToOption, wholeKeys } from '../../costs/element-estimates.js';
import { comparedArguments, repeatedOptions } from '../../costs/size-estimates.js';
import { refuseSyntax } from '../../replies/refusal.js';
import { drawCountOf, drawPositions } from '../../store/random.js';
import type { Store } from '../../store/store.js';
import { MemberSet } from '../../values/member-set.js';
import { joinParts } from '../../values/sequence.js';
import { scanOptionsOf, scanReply } from '../scanning.js';
import { elementScanSteps } from '../scripts/command-steps.js';

type Args = readonly ByteString[];

const common = { group: 'set', keys: oneKey } as const;
const write = { ...common, kind: 'write', growsMemory: true } as const;
const removal = { ...write, growsMemory: false } as const;
const read = { ...common, kind: 'read', growsMemory: false } as const;

function isMember(store: Store, key: ByteString, member: ByteString): boolean {
  return store.read(key, MemberSet)?.has(member) ?? false;
}

function runSadd(store: Store, [key = '', ...members]: Args): Reply {
  return integerReply(
    store.update(key, MemberSet, (set) => members.filter((member) => set.add(member)).length),
  );
}

function runSrem(store: Store, [key = '', ...members]: Args): Reply {
  return integerReply(
    store.update(key, MemberSet, (set) => members.filter((member) => set.delete(member)).length),
  );
}

function runSmove(store: Store, [from = '', to = '', member = '']: Args): Reply {
  const source = store.read(from, MemberSet);
  if (!source) return integerReply(0);
  store.read(to, MemberSet);
  if (!source.has(member)) return integerReply(0);
  if (from === to) return integerReply(1);
  store.update(from, MemberSet, (set) => set.delete(member));
  store.update(to, MemberSet, (set) => set.add(member));
  return integerReply(1);
}

function popCountOf([, count, ...rest]: Args): number | null {
  if (rest.length > 0) refuseSyntax();
  return count === undefined ? null : countOf(count);
}

function runSpop(store: Store, args: Args): Reply {
  const [key = ''] = args;
  const count = popCountOf(args);
  const members = store.update(key, MemberSet, (set) => {
    const drawn = set.pick(drawPositions(store.draws.prng(), set.size, count ?? 1));
    set.deleteAll(drawn);
    return drawn;
  });
  if (count !== null) return arrayReply(members.map(bulkReply), 'set');
  return members[0] === undefined ? nullReply : bulkReply(members[0]);
}

function runSrandMember(store: Store, [key = '', count, ...rest]: Args): Reply {
  if (rest.length > 0) refuseSyntax();
  const drawn = count === undefined ? 1 : drawCountOf(count);
  const set = store.read(key, MemberSet);
  const members = set ? set.pick(drawPositions(store.draws.prng(), set.size, drawn)) : [];
  if (count !== undefined) return arrayReply(members.map(bulkReply));
  return members[0] === undefined ? nullReply : bulkReply(members[0]);
}

function runSscan(store: Store, [key = '', ...words]: Args): Reply {
  const { cursor, count, matches } = scanOptionsOf(store, words);
  const found = store.read(key, MemberSet)?.scan(cursor, count) ?? { members: [], next: 0 };
  return scanReply(found.next, found.members.filter(matches));
}

export const setCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'sadd',
    arity: -3,
    since: '1.0.0',
    summary: "Adds members to a set. The set is created if it doesn't exist.",
    categories: ['fast'],
    access: 'RW insert',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'searching'] },
    run: runSadd,
  },
  {
    ...removal,
    name: 'srem',
    arity: -3,
    since: '1.0.0',
    summary: 'Removes members from a set, and the set with its last member.',
    categories: ['fast'],
    access: 'RW delete',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'searching'] },
    run: runSrem,
  },
  {
    ...removal,
    name: 'smove',
    arity: 4,
    keys: { first: 1, last: 2, step: 1 },
    since: '1.0.0',
    summary: 'Moves a member from one set to another.',
    categories: ['fast'],
    access: ['RW access delete', 'RW insert'],
    event: ['srem', 'sadd'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick'] },
    run: runSmove,
  },
  {
    ...removal,
    name: 'spop',
    arity: -2,
    since: '1.0.0',
    summary: 'Returns random members of a set after removing them.',
    categories: ['fast'],
    access: 'RW access delete',
    cost: { elements: countAfterKey, inScripts: ['quick', 'drawing'] },
    check: checkBy(popCountOf),
    run: runSpop,
  },
  {
    ...read,
    name: 'scard',
    arity: 2,
    since: '1.0.0',
    summary: 'Returns the number of members in a set.',
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '']) => integerReply(store.read(key, MemberSet)?.size ?? 0),
  },
  {
    ...read,
    name: 'sismember',
    arity: 3,
    since: '1.0.0',
    summary: 'Determines whether a member belongs to a set.',
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'lookUp'] },
    run: (store, [key = '', member = '']) => integerReply(isMember(store, key, member) ? 1 : 0),
  },
  {
    ...read,
    name: 'smismember',
    arity: -3,
    since: '6.2.0',
    summary: 'Determines whether each of several members belongs to a set.',
    categories: ['fast'],
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'searching'] },
    run: (store, [key = '', ...members]) =>
      arrayReply(members.map((member) => integerReply(isMember(store, key, member) ? 1 : 0))),
  },
  {
    ...read,
    name: 'smembers',
    arity: 2,
    since: '1.0.0',
    summary: 'Returns all members of a set.',
    cost: { elements: wholeKeys, inScripts: ['listing'] },
    run: (store, [key = '']) =>
      arrayReply(joinParts(store.read(key, MemberSet)?.parts() ?? []).map(bulkReply), 'set'),
  },
  {
    ...read,
    name: 'srandmember',
    arity: -2,
    since: '1.0.0',
    summary: 'Returns random members of a set.',
    cost: { elements: drawnCount, inScripts: ['quick', 'drawing'] },
    run: runSrandMember,
  },
  {
    ...read,
    name: 'sscan',
    arity: -3,
    since: '2.8.0',
    summary: 'Iterates over members of a set.',
    cost: {
      elements: upToOption('count', 10),
      sizes: [repeatedOptions(0)],
      inScripts: ['scanning'],
      scriptSteps: elementScanSteps,
    },
    run: runSscan,
  },
];
