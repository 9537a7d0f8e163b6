/** The commands on one set, and SMOVE. Those that combine several sets are in set-algebra.ts. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, popCountOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import { countAfterKey, drawnCount, wholeKeys } from '../../costs/element-estimates.ts';
import { comparedArguments } from '../../costs/size-estimates.ts';
import { refuseSyntax } from '../../replies/refusal.ts';
import { bulkOrNull } from '../../replies/reply-forms.ts';
import { drawCountOf, drawPositions } from '../../store/random.ts';
import type { Store } from '../../store/store.ts';
import { MemberSet } from '../../values/member-set.ts';
import { joinParts } from '../../values/sequence.ts';
import { announceRemoval, counting, deleting } from '../collections.ts';
import { elementScanCost, elementScanOptionsOf, scanReply } from '../scanning.ts';

const { read, write, removal } = basesOf('set');

function isMember(store: Store, key: ByteString, member: ByteString): boolean {
  return store.read(key, MemberSet)?.has(member) ?? false;
}

function runSadd(store: Store, [key = '', ...members]: Args): Reply {
  return integerReply(
    store.update(key, MemberSet, (set) => members.filter((member) => set.add(member)).length),
  );
}

function runSmove(store: Store, [from = '', to = '', member = '']: Args): Reply {
  const source = store.read(from, MemberSet);
  if (!source) return integerReply(0);
  store.read(to, MemberSet);
  if (!source.has(member)) return integerReply(0);
  if (from === to) return integerReply(1);
  store.update(from, MemberSet, (set) => set.delete(member));
  announceRemoval(store, 's', 'srem', from);
  if (store.update(to, MemberSet, (set) => set.add(member))) store.announce('s', 'sadd', to);
  return integerReply(1);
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
  return bulkOrNull(members[0]);
}

function runSrandMember(store: Store, [key = '', count, ...rest]: Args): Reply {
  if (rest.length > 0) refuseSyntax();
  const drawn = count === undefined ? 1 : drawCountOf(count);
  const set = store.read(key, MemberSet);
  const members = set ? set.pick(drawPositions(store.draws.prng(), set.size, drawn)) : [];
  if (count !== undefined) return arrayReply(members.map(bulkReply));
  return bulkOrNull(members[0]);
}

function runSscan(store: Store, args: Args): Reply {
  const { cursor, count, matches } = elementScanOptionsOf(store, args, MemberSet);
  const found = store.read(args[0] ?? '', MemberSet)?.scan(cursor, count) ?? {
    members: [],
    next: 0,
  };
  return scanReply(found.next, found.members.filter(matches));
}

export const setCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'sadd',
    arity: -3,
    since: '1.0.0',
    summary: 'Puts members into a set, and returns how many of them are new.',
    categories: ['fast'],
    access: 'RW insert',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'searching'] },
    run: runSadd,
  },
  {
    ...removal,
    ...deleting(MemberSet),
    name: 'srem',
    since: '1.0.0',
    summary: 'Takes the given members out of a set, and returns how many it had.',
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick', 'searching'] },
  },
  {
    ...removal,
    name: 'smove',
    arity: 4,
    keys: twoKeys,
    since: '1.0.0',
    summary: 'Takes a member out of one set and puts it into another, atomically.',
    categories: ['fast'],
    access: ['RW access delete', 'RW insert'],
    event: null,
    cost: { elements: null, sizes: [comparedArguments], inScripts: ['quick'] },
    run: runSmove,
  },
  {
    ...removal,
    name: 'spop',
    arity: -2,
    since: '1.0.0',
    summary: 'Takes members out of a set at random, and returns them.',
    categories: ['fast'],
    access: 'RW access delete',
    cost: { elements: countAfterKey, inScripts: ['quick', 'drawing'] },
    check: checkBy(popCountOf),
    run: runSpop,
  },
  {
    ...read,
    ...counting(MemberSet),
    name: 'scard',
    since: '1.0.0',
    summary: 'Counts the members of a set.',
  },
  {
    ...read,
    name: 'sismember',
    arity: 3,
    since: '1.0.0',
    summary: 'Returns 1 if a set has the member, and otherwise 0.',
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
    summary: 'Returns 1 or 0 for each given member, depending on whether a set has it.',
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
    summary: 'Lists the whole contents of a set.',
    cost: { elements: wholeKeys, inScripts: ['listing'] },
    run: (store, [key = '']) =>
      arrayReply(joinParts(store.read(key, MemberSet)?.parts() ?? []).map(bulkReply), 'set'),
  },
  {
    ...read,
    name: 'srandmember',
    arity: -2,
    since: '1.0.0',
    summary:
      'Picks members of a set at random, and leaves them in it. A negative count allows repeats.',
    cost: { elements: drawnCount, inScripts: ['quick', 'drawing'] },
    run: runSrandMember,
  },
  {
    ...read,
    name: 'sscan',
    arity: -3,
    since: '2.8.0',
    summary: "Returns a batch of a set's members, and the cursor for the next batch.",
    cost: elementScanCost,
    run: runSscan,
  },
];
