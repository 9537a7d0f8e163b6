/** CLIENT and its subcommands, which name, list and close connections. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  notAnIntegerReply,
  nullReply,
  okReply,
  type Reply,
  syntaxErrorReply,
  textReply,
} from '../../../core/base/index.ts';
import { fieldsReply } from '../../../core/kv/index.ts';
import { describeClient } from '../client/client-list.ts';
import type { Connection } from '../client/connection.ts';
import { PendingReply } from '../client/pending-command.ts';
import type { NodeContext } from '../node-context.ts';
import { clientTextBytesMax } from '../server-limits.ts';
import { parseInteger, parseTimeout } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { type Subcommand, withSubcommands } from './subcommands.ts';

/** The most words that one CLIENT LIST or CLIENT KILL takes. */
const wordsMax = 1024;
const anyWords = { min: 0, max: wordsMax };

const badClientId = errorReply('ERR client-id should be greater than 0');
const noTracking = errorReply(
  'ERR client side caching is not supported; read with GET, or with RAFT READS local',
);
const notTracking = errorReply(
  'ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled',
);
const notInTransaction = errorReply('ERR Command not allowed inside a transaction');

/** Returns an error reply if `name` is not valid for a client or its library, or null. `what` begins the error. */
export function refuseName(name: ByteString, what = 'Client names'): Reply | null {
  if (/[^!-~]/.test(name)) {
    return errorReply(`ERR ${what} cannot contain spaces, newlines or special characters.`);
  }
  if (name.length > clientTextBytesMax) {
    return errorReply(`ERR ${what} cannot be longer than ${clientTextBytesMax} bytes.`);
  }
  return null;
}

function setName({ connection }: CommandContext, [name = '']: Args): Reply {
  const refusal = refuseName(name);
  if (refusal) return refusal;
  connection.client.name = name;
  return okReply;
}

function setInfo({ connection }: CommandContext, args: Args): Reply {
  const [attribute = '', value = ''] = args;
  if (!/^lib-(name|ver)$/i.test(attribute))
    return errorReply(`ERR Unrecognized option '${attribute}'`);
  const refusal = refuseName(value, attribute);
  if (refusal) return refusal;
  connection.client[attribute.toLowerCase() === 'lib-name' ? 'libName' : 'libVersion'] = value;
  return okReply;
}

type Filter = (connection: Connection) => boolean;

function filterOf(word: string, value: ByteString, { access }: NodeContext): Filter | Reply {
  switch (word) {
    case 'id': {
      const id = parseInteger(value) ?? 0;
      return id > 0 ? ({ client }) => client.id === id : badClientId;
    }
    case 'addr':
      return ({ address }) => value === address;
    case 'laddr':
      return ({ socket }) => value === `${socket.localAddress}:${socket.localPort}`;
    case 'user':
      if (!access.logins.userOf(value)) return errorReply(`ERR No such user '${value}'`);
      return ({ client }) => client.isAuthenticated && client.shownUserName === value;
    case 'type':
      return typeFilter(value);
    default:
      return syntaxErrorReply;
  }
}

/** Returns the TYPE filter of CLIENT LIST and KILL. `master` and `replica` match nothing: peers use another port. */
function typeFilter(type: ByteString): Filter | Reply {
  switch (type.toLowerCase()) {
    case 'normal':
      return ({ client }) => client.subscribed.size === 0;
    case 'pubsub':
      return ({ client }) => client.subscribed.size > 0;
    case 'master':
    case 'replica':
    case 'slave':
      return () => false;
    default:
      return errorReply(`ERR Unknown client type '${type}'`);
  }
}

function listClients({ node }: CommandContext, [word, ...values]: Args) {
  const connections = [...node.connections];
  const list = (filter: Filter) =>
    textReply(
      connections
        .filter(filter)
        .map((connection) => `${describeClient(connection)}\n`)
        .join(''),
    );
  const [type = ''] = values;
  if (word === undefined) return list(() => true);
  if (word.toLowerCase() === 'type' && values.length === 1) {
    const filter = typeFilter(type);
    return typeof filter === 'function' ? list(filter) : filter;
  }
  if (word.toLowerCase() !== 'id' || values.length === 0) return syntaxErrorReply;
  const ids = new Set(values.map(parseInteger));
  if (ids.has(null)) return errorReply('ERR Invalid client ID');
  return list(({ client }) => ids.has(client.id));
}

/** Closes the connections that match all filters. Redis's legacy form takes a single address instead. */
function killClients(context: CommandContext, args: Args): Reply {
  const [first = ''] = args;
  if (args.length === 1) {
    const killed = kill(context, [({ address }) => address === first], false);
    return killed > 0 ? okReply : errorReply('ERR No such client');
  }
  const chosen: Filter[] = [];
  let skipsMe = true;
  for (let at = 0; at < args.length; at += 2) {
    const [word = '', value] = [args[at]?.toLowerCase(), args[at + 1]];
    if (word === 'skipme' && /^(yes|no)$/i.test(value ?? '')) {
      skipsMe = value?.toLowerCase() === 'yes';
      continue;
    }
    const filter = value === undefined ? syntaxErrorReply : filterOf(word, value, context.node);
    if (typeof filter !== 'function') return filter;
    chosen.push(filter);
  }
  return integerReply(kill(context, chosen, skipsMe));
}

/** Closes the matching connections and returns their count. The caller's own connection gets its reply first. */
function kill(
  { node, connection: own }: CommandContext,
  chosen: readonly Filter[],
  skipsMe: boolean,
): number {
  const named = [...node.connections].filter((each) => chosen.every((filter) => filter(each)));
  const killed = named.filter((each) => !(skipsMe && each === own));
  for (const each of killed) {
    if (each === own) each.closeSoon();
    else each.closeNow();
  }
  return killed.length;
}

function unblockClient(
  { node, connection, isInExec }: CommandContext,
  [id = '', reason = 'timeout']: Args,
): Reply | null {
  const word = reason.toLowerCase();
  if (word !== 'timeout' && word !== 'error')
    return errorReply('ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR');
  if (parseInteger(id) === null) return notAnIntegerReply;
  const named = [...node.connections].find(({ client }) => client.id === Number(id));
  const isUnblocked =
    named &&
    [node.waitingClients, node.replicaWaits].some((each) => each.unblock(named, word === 'error'));
  const idAtLeader = named?.routes.waitingId;
  if (isUnblocked || !idAtLeader || isInExec) return integerReply(isUnblocked ? 1 : 0);
  connection.routes.forwardAdmin(
    ['client', 'unblock', idAtLeader, word],
    new PendingReply(connection),
  );
  return null;
}

function setSwitch(name: 'noEvict' | 'noTouch'): Subcommand['run'] {
  return ({ connection }, [word = '']) => {
    if (!/^(on|off)$/i.test(word)) return syntaxErrorReply;
    connection.client.switches[name] = word.toLowerCase() === 'on';
    return okReply;
  };
}

/** CLIENT REPLY. Only ON is acknowledged; clients expect no reply to OFF and SKIP. */
function chooseReplies(
  { connection: { client } }: CommandContext,
  [word = '']: Args,
): Reply | null {
  switch (word.toLowerCase()) {
    case 'on':
      client.replies = 'on';
      return okReply;
    case 'off':
      client.replies = 'off';
      return null;
    case 'skip':
      if (client.replies !== 'off') client.replies = 'skipNext';
      return null;
    default:
      return syntaxErrorReply;
  }
}

/** CLIENT PAUSE timeout [WRITE|ALL]. Replies OK once the in-flight writes of this node's clients have finished. */
function pauseClients(
  { connection, node: { clientPause }, isInExec }: CommandContext,
  [duration = '', word = 'all']: Args,
): Reply | null {
  const scope = word.toLowerCase();
  if (scope !== 'all' && scope !== 'write')
    return errorReply('ERR CLIENT PAUSE mode must be WRITE or ALL');
  const durationMs = parseTimeout(duration);
  if (typeof durationMs !== 'number') return durationMs;
  clientPause.begin(scope, durationMs);
  if (isInExec) return okReply;
  clientPause.settleAfterWrites(new PendingReply(connection));
  return null;
}

function switchTracking(_context: CommandContext, [word = '', ...options]: Args): Reply {
  if (options.length > 0 || word.toLowerCase() === 'on') return noTracking;
  return word.toLowerCase() === 'off' ? okReply : syntaxErrorReply;
}

const trackingInfo = fieldsReply({
  flags: arrayReply([bulkReply('off')], 'set'),
  redirect: -1,
  prefixes: arrayReply([]),
});

const clientSubcommands = withSubcommands('client', {
  id: {
    help: ['', 'Returns the number by which this node identifies this connection.'],
    run: ({ connection }) => integerReply(connection.client.id),
  },
  getname: {
    help: ['', 'Returns what SETNAME called this connection, or null.'],
    run: ({ connection }) =>
      connection.client.name ? bulkReply(connection.client.name) : nullReply,
  },
  setname: {
    argCount: 1,
    help: ['<name>', 'Labels this connection in CLIENT LIST and the slow log.'],
    run: setName,
  },
  setinfo: {
    argCount: 2,
    help: [
      '(LIB-NAME|LIB-VER) <value>',
      "Records the client library's name or version, for CLIENT LIST.",
    ],
    run: setInfo,
  },
  info: {
    help: ['', "Returns this connection's line of CLIENT LIST."],
    run: ({ connection }) => textReply(`${describeClient(connection)}\n`),
  },
  list: {
    categories: ['admin'],
    argCount: anyWords,
    help: [
      '[TYPE (NORMAL|PUBSUB) | ID <id> ...]',
      "Describes this node's connections, one on each line.",
    ],
    run: listClients,
  },
  kill: {
    categories: ['admin'],
    argCount: { min: 1, max: wordsMax },
    help: [
      '<ip:port> | <option> <value> ...',
      'Closes the connections to this node that match all filters: ID, ADDR, LADDR,\nUSER and TYPE. Filters spare this connection, unless SKIPME is NO.',
    ],
    run: killClients,
  },
  unblock: {
    categories: ['admin'],
    argCount: { min: 1, max: 2 },
    help: [
      '<clientid> [TIMEOUT|ERROR]',
      "Ends another connection's wait, as if it had timed out or with an error.",
    ],
    run: unblockClient,
  },
  reply: {
    argCount: 1,
    help: ['(ON|OFF|SKIP)', "Turns this connection's replies on or off, or drops the next one."],
    run: chooseReplies,
  },
  getredir: {
    help: ['', 'Returns -1, because client-side caching is not supported.'],
    run: () => integerReply(-1),
  },
  tracking: {
    argCount: { min: 1, max: wordsMax },
    help: ['OFF', 'Does nothing, because client-side caching is always off.'],
    run: switchTracking,
  },
  caching: {
    argCount: 1,
    isRefused: true,
    help: ['(YES|NO)', 'Always refused: client-side caching is not supported.'],
    run: () => notTracking,
  },
  trackinginfo: {
    help: ['', 'Reports that client-side caching is off.'],
    run: () => trackingInfo,
  },
  pause: {
    categories: ['admin'],
    argCount: { min: 1, max: 2 },
    help: [
      '<timeout> [WRITE|ALL]',
      "Holds back all commands of this node's clients, or only their writes, for\n<timeout> milliseconds. The node still takes part in Raft.",
    ],
    run: pauseClients,
  },
  unpause: {
    categories: ['admin'],
    help: ['', 'Ends a CLIENT PAUSE early.'],
    run: ({ node }) => {
      node.clientPause.end();
      return okReply;
    },
  },
  'no-evict': {
    categories: ['admin'],
    argCount: 1,
    help: ['(ON|OFF)', 'Only sets the flag `e` in CLIENT LIST, because there is no eviction.'],
    run: setSwitch('noEvict'),
  },
  'no-touch': {
    argCount: 1,
    help: [
      '(ON|OFF)',
      'Only sets the flag `T` in CLIENT LIST, because access times are not tracked.',
    ],
    run: setSwitch('noTouch'),
  },
});

export const clientCommand: ServerCommand = {
  name: 'client',
  since: '2.4.0',
  arity: -2,
  group: 'connection',
  inTransaction: 'queued',
  // Two subcommands are refused in MULTI. Repeating CLIENT LIST would make EXEC's reply huge, and CLIENT REPLY cannot
  // suppress just a part of that reply.
  check: ([word = '']) => (/^(list|reply)$/i.test(word) ? notInTransaction : null),
  summary: 'Inspects and controls the connections to this node.',
  ...clientSubcommands,
};
