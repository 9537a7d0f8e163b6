/** CONFIG: the parameters of this node under the names that Redis gives them. */

import {
  bulkReply,
  errorReply,
  mapReply,
  okReply,
  type Reply,
  syntaxErrorReply,
  valueBytesMax,
} from '../../../core/base/index.ts';
import { hasOnlyEventLetters, keyspaceEventLetters, size } from '../../../core/control/index.ts';
import { databaseCount, matchesGlob } from '../../../core/kv/index.ts';
import type { NodeContext } from '../node-context.ts';
import { namesMax } from '../server-limits.ts';
import { Statistics } from '../statistics/statistics.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { withSubcommands } from './subcommands.ts';

interface Parameter {
  readonly read: (node: NodeContext) => string | number;
  /** Validates a new value. Returns a function that applies it, or an error message. */
  readonly parse?: (text: string) => string | ((node: NodeContext) => void);
  /** Undoes what `parse` has applied. */
  readonly restore?: (node: NodeContext) => void;
  /** Converts a CONFIG SET value, such as `1kb`, to CONFIG GET's form, to compare it with the current value. */
  readonly normalize?: (text: string) => string;
}

/** Defines a read-only CONFIG parameter, whose value is constant or set at startup. */
function fixed(read: Parameter['read'] | string | number): Parameter {
  return { read: typeof read === 'function' ? read : () => read };
}

/** Defines a read-only CONFIG parameter for a size in bytes. Only Redis's units, such as `mb`, are recognized. */
function fixedSize(bytes: Parameter['read'] | number): Parameter {
  const normalize = (text: string) => (/^\d+[kmg]?b?$/i.test(text) ? `${size.read(text)}` : text);
  return { ...fixed(bytes), normalize };
}

/** Defines an integer parameter that CONFIG SET may change, within `min` and `max`. */
function numeric<Field extends string>(
  ownerIn: (statistics: NodeContext['statistics']) => Record<NoInfer<Field>, number>,
  field: Field,
  min: number,
  max = Number.MAX_SAFE_INTEGER,
): Parameter {
  return {
    read: ({ statistics }) => ownerIn(statistics)[field],
    parse: (text) => {
      const value = parseInteger(text);
      if (value === null) return "argument couldn't be parsed into an integer";
      if (value < min || value > max) return `argument must be between ${min} and ${max} inclusive`;
      return ({ statistics }) => {
        ownerIn(statistics)[field] = value;
      };
    },
    restore: ({ statistics, settings }) => {
      ownerIn(statistics)[field] = ownerIn(new Statistics(settings.hideValues))[field];
    },
  };
}

/** How many slow commands a node may keep. Redis has no limit. */
const slowLogLengthMax = 10_000;

const parameters: ReadonlyMap<string, Parameter> = new Map(
  Object.entries({
    appendfsync: fixed('always'),
    appendonly: fixed('yes'),
    bind: fixed(({ settings }) => settings.host),
    'cluster-enabled': fixed(({ settings }) => (settings.follower === 'moved' ? 'yes' : 'no')),
    databases: fixed(databaseCount),
    'hash-max-listpack-entries': fixed(512),
    'hash-max-listpack-value': fixedSize(64),
    'latency-monitor-threshold': numeric(({ latency }) => latency, 'thresholdMs', 0),
    'list-max-listpack-size': fixed(-2),
    maxclients: fixed(({ connectionsMax }) => connectionsMax),
    maxmemory: fixedSize(({ settings }) => settings.maxMemoryBytes),
    'maxmemory-policy': fixed('noeviction'),
    'notify-keyspace-events': {
      read: ({ keyNotifications }) => keyNotifications.letters,
      parse: (letters) =>
        hasOnlyEventLetters(letters)
          ? (node) => chooseEvents(node, letters)
          : `Invalid event class character. Use '${keyspaceEventLetters}'.`,
      restore: (node) => chooseEvents(node, node.settings.notifyKeyspaceEvents),
    },
    port: fixed(({ addresses, settings }) => addresses.get(settings.id)?.port ?? 0),
    'proto-max-bulk-len': fixedSize(valueBytesMax),
    save: fixed(''),
    'set-max-intset-entries': fixed(512),
    'slowlog-log-slower-than': numeric(({ slowLog }) => slowLog, 'thresholdUs', -1),
    'slowlog-max-len': numeric(({ slowLog }) => slowLog, 'lengthMax', 0, slowLogLengthMax),
    timeout: fixed(0),
    'zset-max-listpack-entries': fixed(128),
    'zset-max-listpack-value': fixedSize(64),
  }),
);

function chooseEvents({ keyNotifications, replica }: NodeContext, letters: string): void {
  keyNotifications.choose(letters);
  keyNotifications.follow(replica.machine.keyspace);
}

/** Gives every parameter the value with which the node started. */
export function restoreConfig(node: NodeContext): void {
  for (const { restore } of parameters.values()) restore?.(node);
}

function runGet({ node }: CommandContext, patterns: Args): Reply {
  if (patterns.length > namesMax) {
    return errorReply(`ERR too many patterns: at most ${namesMax} are allowed`);
  }
  const globs = patterns.map((pattern) => pattern.toLowerCase());
  return mapReply(
    [...parameters]
      .filter(([name]) => globs.some((glob) => matchesGlob(glob, name)))
      .map(([name, { read }]) => [bulkReply(name), bulkReply(String(read(node)))]),
  );
}

/** CONFIG SET: changes all the given parameters or none. An immutable one accepts only its current value. */
function runSet({ node }: CommandContext, words: Args): Reply {
  if (words.length % 2 === 1) return syntaxErrorReply;
  const changes = new Map<string, (node: NodeContext) => void>();
  for (let at = 0; at < words.length; at += 2) {
    const [given = '', value = ''] = words.slice(at, at + 2);
    const name = given.toLowerCase();
    const parameter = parameters.get(name);
    if (!parameter) return unknownOption(given);
    if (changes.has(name)) return failure(name, 'duplicate parameter');
    const change = parameter.parse ? parameter.parse(value) : keep(parameter, node, value);
    if (typeof change === 'string') return failure(name, change);
    changes.set(name, change);
  }
  for (const change of changes.values()) change(node);
  return okReply;
}

function keep(
  { read, normalize }: Parameter,
  node: NodeContext,
  value: string,
): string | (() => void) {
  return String(read(node)) === (normalize?.(value) ?? value)
    ? () => {}
    : "can't set immutable config";
}

function unknownOption(name: string): Reply {
  return errorReply(`ERR Unknown option or number of arguments for CONFIG SET - '${name}'`);
}

function failure(name: string, what: string): Reply {
  return errorReply(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${what}`);
}

function resetStatistics({ node: { statistics, counters } }: CommandContext): Reply {
  statistics.reset(counters);
  return okReply;
}

export const configCommand: ServerCommand = {
  name: 'config',
  inTransaction: 'queued',
  arity: -2,
  group: 'server',
  since: '2.0.0',
  summary: "Reads this node's settings under Redis's names, and changes a few of them.",
  ...withSubcommands('config', {
    get: {
      categories: ['admin'],
      argCount: { min: 1, max: Number.POSITIVE_INFINITY },
      help: [
        '<pattern> [<pattern> ...]',
        'Shows the parameters whose names match any of the glob patterns.',
      ],
      run: runGet,
    },
    set: {
      categories: ['admin'],
      argCount: { min: 2, max: 2 * namesMax },
      help: [
        '<directive> <value> [<directive> <value> ...]',
        'Changes parameters on this node until it restarts: notify-keyspace-events,\nslowlog-log-slower-than, slowlog-max-len and latency-monitor-threshold.\nThe others accept only their current value.',
      ],
      run: runSet,
    },
    resetstat: {
      categories: ['admin'],
      help: ['', "Restarts this node's INFO counters from zero."],
      run: resetStatistics,
    },
    rewrite: {
      categories: ['admin'],
      isRefused: true,
      help: ['', 'Always refused: CONFIG SET changes are not saved.'],
      run: () => errorReply('ERR The server is running without a config file'),
    },
  }),
};
