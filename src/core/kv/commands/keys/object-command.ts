/** OBJECT, which shows how a value is stored, and the internal command behind MEMORY USAGE. */

import {
  assertPresent,
  bulkReply,
  integerReply,
  nullReply,
  type Reply,
} from '../../../base/index.ts';
import { basesOf, type CommandSpec, type SubcommandSpec } from '../../command-spec/command.ts';
import { parseInt64 } from '../../numbers/integers.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Value } from '../../store/store-snapshot.ts';
import { bytesOfPart, compactPartBytesMax } from '../../values/collection.ts';
import { List } from '../../values/list.ts';
import { MemberSet } from '../../values/member-set.ts';
import { joinParts } from '../../values/sequence.ts';
import { withSubcommands } from '../subcommands.ts';
import { keyAfterSubcommand } from '../users/key-access.ts';

/** Redis uses the `embstr` encoding for strings up to this length. */
const embeddedBytesMax = 44;

/** Redis shares one object per integer below this, and reports its refcount as INT32_MAX. */
const sharedIntegers = 10_000n;
const sharedRefcount = 2_147_483_647;

/** The most that Redis 7.2 keeps in one listpack: the members of a set, and the bytes of a list. */
const listpackMembersMax = 128;
const listpackBytesMax = 8192;
/** About what a listpack adds to each element. */
const elementHeaderBytes = 2;

/** Redis 7.2 also has listpacks for sets and lists. Nodes store these in one way, so the content alone decides. */
function fitsListpack(value: Value): boolean {
  if (value instanceof List)
    return value.usedBytes - value.size * (bytesOfPart('') - elementHeaderBytes) < listpackBytesMax;
  if (!(value instanceof MemberSet) || value.encoding === 'intset') return false;
  if (value.size > listpackMembersMax) return false;
  return joinParts(value.parts()).every((member) => member.length <= compactPartBytesMax);
}

function encodingOf(value: Value, rules: RuleSet): string {
  if (rules.repliesAs72 && fitsListpack(value)) return 'listpack';
  if (typeof value !== 'string') return value.encoding;
  if (parseInt64(value) !== null) return 'int';
  return value.length <= embeddedBytesMax ? 'embstr' : 'raw';
}

function refcountOf(value: Value): number {
  const integer = typeof value === 'string' ? parseInt64(value) : null;
  return integer !== null && integer >= 0 && integer < sharedIntegers ? sharedRefcount : 1;
}

type Show = (value: Value, rules: RuleSet) => Reply;

const subcommands: Readonly<Record<string, SubcommandSpec & { readonly show: Show }>> = {
  encoding: {
    argCount: 1,
    help: ['<key>', 'Names the encoding that Redis would use for the value, such as `int`.'],
    show: (value, rules) => bulkReply(encodingOf(value, rules)),
  },
  refcount: {
    argCount: 1,
    help: ['<key>', 'Returns 1, or 2147483647 for a small integer that Redis would share.'],
    show: (value) => integerReply(refcountOf(value)),
  },
  idletime: {
    argCount: 1,
    isRefused: true,
    help: ['<key>', 'Refused: access times are not tracked.'],
    show: () =>
      refuseCommand(
        'ERR idle times are not tracked, since a read changes nothing at the other nodes',
      ),
  },
  freq: {
    argCount: 1,
    isRefused: true,
    help: ['<key>', 'Refused: accesses are not counted.'],
    show: () =>
      refuseCommand(
        'ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that ' +
          'when switching between policies at runtime LRU and LFU data will take some time to adjust.',
      ),
  },
};

export const objectCommand: CommandSpec = {
  ...basesOf('generic').read,
  name: 'object',
  arity: -2,
  keys: null,
  since: '2.2.3',
  summary: 'Reports how Redis would represent a value.',
  findKeys: keyAfterSubcommand,
  access: 'RO',
  cost: { elements: null },
  ...withSubcommands('object', subcommands, (store, [word = '', key = '']) => {
    const { show } = assertPresent(subcommands[word.toLowerCase()], 'an unchecked subcommand');
    const value = store.value(key);
    return value === undefined ? nullReply : show(value, store.owner.rules);
  }),
};

export const memoryUsageCommand: CommandSpec = {
  ...basesOf('server').read,
  name: 'memory_usage',
  arity: 2,
  summary: 'Estimates the bytes that a key takes.',
  internalTo: 'MEMORY USAGE',
  cost: { elements: null },
  run: (store, [key = '']) => {
    const bytes = store.bytesOf(key);
    return bytes === null ? nullReply : integerReply(bytes);
  },
};
