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
import type { Value } from '../../store/store-snapshot.ts';
import { withSubcommands } from '../subcommands.ts';
import { keyAfterSubcommand } from '../users/key-access.ts';

/** Redis uses the `embstr` encoding for strings up to this length. */
const embeddedBytesMax = 44;

/** Redis shares one object per integer below this, and reports its refcount as INT32_MAX. */
const sharedIntegers = 10_000n;
const sharedRefcount = 2_147_483_647;

function encodingOf(value: Value): string {
  if (typeof value !== 'string') return value.encoding;
  if (parseInt64(value) !== null) return 'int';
  return value.length <= embeddedBytesMax ? 'embstr' : 'raw';
}

function refcountOf(value: Value): number {
  const integer = typeof value === 'string' ? parseInt64(value) : null;
  return integer !== null && integer >= 0 && integer < sharedIntegers ? sharedRefcount : 1;
}

type Show = (value: Value) => Reply;

const subcommands: Readonly<Record<string, SubcommandSpec & { readonly show: Show }>> = {
  encoding: {
    argCount: 1,
    help: ['<key>', 'Names the encoding that Redis would use for the value, such as `int`.'],
    show: (value) => bulkReply(encodingOf(value)),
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
    return value === undefined ? nullReply : show(value);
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
