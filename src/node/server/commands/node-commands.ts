/** TIME, LOLWUT and DEBUG. */

import {
  errorReply,
  notAnIntegerReply,
  okReply,
  type Reply,
  textReply,
} from '../../../core/base/index.ts';
import { timeReply } from '../../../core/kv/index.ts';
import { PendingReply } from '../client/pending-command.ts';
import { redisVersion } from './info.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { withSubcommands } from './subcommands.ts';

/** Unix time minus the monotonic clock, in microseconds. It changes when the machine sleeps or its clock is set. */
let originUs = Math.floor(performance.timeOrigin * 1000);

/** TIME: this node's date, as EXAT and INFO use it. The monotonic clock only supplies the fraction of a millisecond. */
function showTime(): Reply {
  const dateUs = Date.now() * 1000;
  const elapsedUs = Math.floor(performance.now() * 1000);
  const nowUs = Math.min(Math.max(originUs + elapsedUs, dateUs), dateUs + 999);
  originUs = nowUs - elapsedUs;
  return timeReply(dateUs / 1000, nowUs - dateUs);
}

const raft = [
  '             |\\',
  '             | \\',
  '             |__\\',
  '        _____|_______',
  '   ~ ~ (=============) ~ ~',
  '  ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~ ~',
];

function lolwut(_context: CommandContext, [word = '', version = '0']: Args): Reply {
  if (word.toLowerCase() === 'version' && parseInteger(version) === null) return notAnIntegerReply;
  return textReply(`${raft.join('\n')}\n\nRedis ver. ${redisVersion}\n`);
}

/** The longest time that DEBUG SLEEP stops a node, in seconds. */
const sleepSecondsMax = 60;

/**
 * DEBUG SLEEP blocks the node's thread, as in Redis, so a leader that sleeps for an election timeout is replaced. It
 * sleeps in a separate task; otherwise, code that had already read the clock would trust an expired leader lease.
 */
function sleep({ connection }: CommandContext, [text = '']: Args): Reply | null {
  const seconds = Number(text);
  if (!(seconds >= 0 && seconds <= sleepSecondsMax))
    return errorReply(`ERR DEBUG SLEEP takes up to ${sleepSecondsMax} seconds`);
  const pending = new PendingReply(connection);
  connection.waitFor(pending);
  setImmediate(() => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, seconds * 1000);
    pending.settle(okReply);
  });
  return null;
}

export const nodeCommands: readonly ServerCommand[] = [
  {
    name: 'time',
    inTransaction: 'queued',
    arity: 1,
    group: 'server',
    since: '2.6.0',
    summary: "Reads this node's clock, as Unix seconds and microseconds.",
    categories: ['fast'],
    run: showTime,
  },
  {
    name: 'lolwut',
    inTransaction: 'queued',
    arity: -1,
    group: 'server',
    since: '5.0.0',
    summary: 'Draws a raft, and names the Redis version that the node reports.',
    categories: ['fast', 'read'],
    run: lolwut,
  },
  {
    name: 'debug',
    arity: -2,
    group: 'server',
    since: '1.0.0',
    summary: 'Stalls this node, for tests.',
    categories: ['admin'],
    readsState: () => true,
    ...withSubcommands('debug', {
      sleep: {
        argCount: 1,
        help: [
          '<seconds>',
          'Blocks this node for up to 60 seconds. A leader that sleeps for an election\ntimeout is replaced.',
        ],
        run: sleep,
      },
    }),
    // As in Redis, ACL rules treat DEBUG as a single command, not as a set of subcommands.
    isContainer: false,
  },
];
