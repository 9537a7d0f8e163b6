/** MEMORY, which reports the estimated memory usage of a key and of this node. */

import {
  assertPresent,
  doubleReply,
  notAnIntegerReply,
  okReply,
  type Reply,
  syntaxErrorReply,
  textReply,
} from '../../../core/base/index.ts';
import { fieldsReply, findCommand, keyAfterSubcommand } from '../../../core/kv/index.ts';
import { noDatabaseReply } from '../client/client-state.ts';
import { PendingCommand } from '../client/pending-command.ts';
import { memoryOf } from './info.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { withSubcommands } from './subcommands.ts';

const memoryUsage = assertPresent(findCommand('memory_usage'), 'no command estimates memory');

/** MEMORY USAGE. SAMPLES is validated but ignored, because the size of each value is already tracked. */
function showUsage(
  { connection, submit }: CommandContext,
  [key = '', word, count]: Args,
): Reply | null {
  if (word !== undefined) {
    if (word.toLowerCase() !== 'samples' || count === undefined) return syntaxErrorReply;
    const samples = parseInteger(count);
    if (samples === null) return notAnIntegerReply;
    if (samples < 0) return syntaxErrorReply;
  }
  const { database } = connection.client;
  if (database === null) return noDatabaseReply;
  const command = new PendingCommand(
    { spec: memoryUsage, args: [key], database },
    connection,
    null,
  );
  connection.awaitOutcome(command);
  submit(command);
  return null;
}

function showStats({ node }: CommandContext): Reply {
  const { keyBytes, keyCount, logBytes, clientBytes, processBytes } = memoryOf(node);
  const integers = {
    'total.allocated': keyBytes + logBytes + clientBytes,
    'replication.backlog': logBytes,
    'clients.normal': clientBytes,
    'keys.count': keyCount,
    'keys.bytes-per-key': keyCount === 0 ? 0 : Math.floor(keyBytes / keyCount),
    'dataset.bytes': keyBytes,
    'process.resident': processBytes,
  };
  const share = (100 * keyBytes) / Math.max(1, integers['total.allocated']);
  return fieldsReply({ ...integers, 'dataset.percentage': doubleReply(String(share)) });
}

/** MEMORY DOCTOR warns about any part of memory that uses more than this fraction of its budget. */
const highShare = 0.8;

function diagnose({ node }: CommandContext): Reply {
  const { keyBytes, logBytes, clientBytes, budget } = memoryOf(node);
  const parts: readonly (readonly [name: string, bytes: number, bytesMax: number])[] = [
    ['the values, beyond which writes are refused with OOM', keyBytes, budget.valueBytes],
    ['the log, which the next snapshot cuts', logBytes, budget.logBytes],
    ['the answers that clients do not read', clientBytes, budget.clientBytes],
  ];
  const high = parts.filter(([, bytes, bytesMax]) => bytes > highShare * bytesMax);
  return textReply(
    high.length === 0
      ? 'No part of the memory is near its limit; INFO memory shows them all.'
      : high
          .map(
            ([name, bytes, max]) => `${Math.round((100 * bytes) / max)} % of the limit: ${name}.`,
          )
          .join('\n'),
  );
}

export const memoryCommand: ServerCommand = {
  name: 'memory',
  arity: -2,
  group: 'server',
  since: '4.0.0',
  summary: 'Estimates how much memory a key or this node uses.',
  findKeys: keyAfterSubcommand,
  access: 'RO',
  // USAGE is an ordinary read, which the replica already runs after the client's writes.
  readsState: ([word = '']) => word.toLowerCase() !== 'usage',
  ...withSubcommands('memory', {
    doctor: {
      help: ['', "Names the parts of this node's memory that are near their limit."],
      run: diagnose,
    },
    purge: {
      help: ['', 'Does nothing, because the garbage collector frees memory.'],
      run: () => okReply,
    },
    stats: {
      help: ['', 'Shows the bytes that keys, the log and clients take on this node.'],
      run: showStats,
    },
    usage: {
      categories: ['read'],
      argCount: { min: 1, max: 3 },
      help: [
        '<key> [SAMPLES <count>]',
        'Estimates the bytes that a key takes. SAMPLES makes no difference.',
      ],
      run: showUsage,
    },
  }),
};
