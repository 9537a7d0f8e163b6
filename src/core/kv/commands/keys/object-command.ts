/** OBJECT, which shows how a value is stored, and the internal command behind MEMORY USAGE. */

import { bulkReply, integerReply, nullReply, type Reply } from '../../../base/index.js';
import { basesOf, type CommandSpec } from '../../command-spec/command.js';
import { parseInt64 } from '../../numbers/integers.js';
import { refuseCommand } from '../../replies/refusal.js';
import { helpReply } from '../../replies/reply-forms.js';
import type { Value } from '../../store/store-snapshot.js';
import { type SubcommandShape, subcommandCheck } from '../subcommands.js';
import { keyAfterSubcommand } from '../users/key-access.js';

/** Redis uses the `embstr` encoding for strings up to this length. */
const embeddedBytesMax = 44;

/** Redis shares one object per integer below this, and reports its refcount as INT32_MAX. */
const sharedIntegers = 10_000n;
const sharedRefcount = 2_147_483_647;

const helpLines = [
  'OBJECT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:',
  'ENCODING <key>',
  '    Return the kind of internal representation used in order to store the value',
  '    associated with a <key>.',
  'FREQ <key>',
  '    Refused, since how often a key is read is not tracked.',
  'IDLETIME <key>',
  '    Refused, since when a key was last read is not tracked.',
  'REFCOUNT <key>',
  '    Return the number of references of the value associated with the specified',
  '    <key>, which is 1, or 2147483647 for an integer from 0 to 9999.',
  'HELP',
  '    Print this help.',
] as const;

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

const subcommands: Readonly<Record<string, SubcommandShape & { readonly show: Show }>> = {
  encoding: { argCount: 1, show: (value) => bulkReply(encodingOf(value)) },
  refcount: { argCount: 1, show: (value) => integerReply(refcountOf(value)) },
  idletime: {
    argCount: 1,
    show: () =>
      refuseCommand(
        'ERR idle times are not tracked, since a read changes nothing at the other nodes',
      ),
  },
  freq: {
    argCount: 1,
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
  summary: 'Shows how the value of a key is stored.',
  isContainer: true,
  findKeys: keyAfterSubcommand,
  access: 'RO',
  cost: { elements: null },
  help: helpLines,
  checkSubcommand: subcommandCheck('object', subcommands),
  run: (store, [word = '', key = '']) => {
    const subcommand = subcommands[word.toLowerCase()];
    if (!subcommand) return helpReply(helpLines);
    const value = store.value(key);
    return value === undefined ? nullReply : subcommand.show(value);
  },
};

export const memoryUsageCommand: CommandSpec = {
  ...basesOf('server').read,
  name: 'memory_usage',
  arity: 2,
  summary: 'Estimates the memory of a key and its value, as MEMORY USAGE shows it.',
  internalTo: 'MEMORY USAGE',
  cost: { elements: null },
  run: (store, [key = '']) => {
    const bytes = store.bytesOf(key);
    return bytes === null ? nullReply : integerReply(bytes);
  },
};
