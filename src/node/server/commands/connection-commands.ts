/**
 * The commands about the client's own connection: HELLO, AUTH, SELECT, PING, ECHO, RESET and QUIT. CLIENT
 * is in client-commands.ts.
 */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  errorReply,
  okReply,
  type Reply,
  syntaxErrorReply,
} from '../../../core/base/index.ts';
import { defaultUserName, fieldsReply, findDatabase, wrongArity } from '../../../core/kv/index.ts';
import { loginNameIn } from '../access/login.ts';
import { describeClient } from '../client/client-list.ts';
import type { ClientState } from '../client/client-state.ts';
import { PendingReply } from '../client/pending-command.ts';
import { clientCommand, refuseName } from './client-commands.ts';
import { modeOf, redisVersion } from './info.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';

const pong: Reply = { type: 'simple', text: 'PONG' };
const wrongPassword = errorReply('WRONGPASS invalid username-password pair or user is disabled.');
const tooManyWrong = errorReply(
  'ERR too many wrong passwords from your address wait for an answer; try again later',
);
const noPassword = errorReply(
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
);

/** Authenticates the connection; returns null on success, or the error reply. */
function authenticate(
  { node, connection }: CommandContext,
  user: ByteString,
  password: ByteString,
): Reply | null {
  const { logins, gate, log } = node.access;
  const login = logins.logIn(user, password);
  if (login) {
    const verdict = gate.judge({ login, isAuthenticated: true, forwarded: null }, []);
    if (verdict.type === 'refuse') return verdict.reply;
    connection.authenticate(login);
    return null;
  }
  logins.guesses.wrongFrom(connection.socket.remoteAddress ?? '');
  const [object, clientInfo] = [connection.client.lastCommand, describeClient(connection)];
  log.add({ reason: 'auth', context: 'toplevel', object, username: user, clientInfo });
  return wrongPassword;
}

/** Logs the client out and returns `refusal`, so that later commands do not run as the previous user. */
function refuseLogin({ connection }: CommandContext, refusal: Reply): Reply {
  connection.client.isAuthenticated = false;
  return refusal;
}

/** Runs `logIn` as soon as the password rate limit for the client's address allows. */
function whenMayGuess(context: CommandContext, logIn: () => Reply): Reply | null {
  const { node, connection } = context;
  const run = () => {
    const reply = logIn();
    return reply.type === 'error' ? refuseLogin(context, reply) : reply;
  };
  const { socket } = connection;
  const address = socket.remoteAddress ?? '';
  const turn = node.access.logins.guesses.turnOf(address);
  if (turn === 'now') return run();
  if (turn === 'never') return refuseLogin(context, tooManyWrong);
  const pending = new PendingReply(connection);
  connection.waitFor(pending);
  node.access.logins.guesses.wait(address, {
    check: () => {
      const reply = run();
      // HELLO is answered in the protocol that it has just chosen.
      pending.protocol = connection.client.protocol;
      pending.settle(reply);
    },
    isGone: () => socket.destroyed,
  });
  return null;
}

function runAuth(context: CommandContext, args: Args): Reply | null {
  const [first = '', second] = args;
  const { node, connection } = context;
  if (args.length > 2) return refuseLogin(context, syntaxErrorReply);
  if (second === undefined && node.access.logins.userOf(defaultUserName)?.isOpen) {
    const isDefault = connection.client.login.name === defaultUserName;
    return isDefault ? noPassword : refuseLogin(context, noPassword);
  }
  const [user, password] = second === undefined ? [defaultUserName, first] : [first, second];
  return whenMayGuess(context, () => authenticate(context, user, password) ?? okReply);
}

function runHello(context: CommandContext, args: Args): Reply | null {
  return hasPassword(args)
    ? whenMayGuess(context, () => greet(context, args))
    : greet(context, args);
}

function hasPassword(helloArgs: Args): boolean {
  return loginNameIn(['hello', ...helloArgs]) !== null;
}

/** Runs HELLO [version [AUTH user password] [SETNAME name]]. */
function greet(context: CommandContext, [version, ...words]: Args): Reply {
  const { connection } = context;
  if (version !== undefined && version !== '2' && version !== '3') {
    return parseInteger(version) !== null
      ? errorReply('NOPROTO unsupported protocol version')
      : errorReply('ERR Protocol version is not an integer or out of range');
  }
  const refusal = runHelloWords(context, words);
  if (refusal) return refusal;
  if (!connection.client.isAuthenticated) {
    return errorReply(
      'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
    );
  }
  if (version !== undefined) connection.client.protocol = version === '3' ? 3 : 2;
  return helloReply(context);
}

/** Applies HELLO's AUTH and SETNAME options. On failure it applies neither, and returns the error reply. */
function runHelloWords(context: CommandContext, words: Args): Reply | null {
  let login: readonly [user: ByteString, password: ByteString] | null = null;
  let name: ByteString | null = null;
  for (let at = 0; at < words.length;) {
    const [word = '', first, second] = words.slice(at, at + 3);
    if (word.toLowerCase() === 'auth' && first !== undefined && second !== undefined) {
      login = [first, second];
      at += 3;
    } else if (word.toLowerCase() === 'setname' && first !== undefined) {
      name = first;
      at += 2;
    } else {
      return errorReply(`ERR Syntax error in HELLO option '${word}'`);
    }
  }
  const refusal = (name !== null && refuseName(name)) || (login && authenticate(context, ...login));
  if (refusal) return refusal;
  if (name !== null) context.connection.client.name = name;
  return null;
}

function helloReply({ connection, node }: CommandContext): Reply {
  const role = node.replica.raftState.role === 'leader' ? 'master' : 'replica';
  return fieldsReply({
    server: 'redis',
    version: redisVersion,
    proto: connection.client.protocol,
    id: connection.client.id,
    mode: modeOf(node.settings),
    role,
    modules: arrayReply([]),
  });
}

/**
 * SELECT. After a failure no database is selected, so later commands cannot hit the wrong one. Inside MULTI, a failure
 * aborts the transaction.
 */
function runSelect({ connection: { client } }: CommandContext, args: Args): Reply {
  const { transaction } = client;
  const found = databaseFor(client, args[0]);
  if (typeof found !== 'number') {
    if (transaction) transaction.abort();
    else client.database = null;
    return found;
  }
  const select = () => {
    client.database = found;
    return okReply;
  };
  return transaction ? transaction.select(found, select) : select();
}

/**
 * Parses SELECT's database number. When emulating Redis Cluster, only 0 is valid, because a redirected client opens a
 * new connection, which starts in database 0.
 */
function databaseFor({ followerMode }: ClientState, text = ''): number | Reply {
  const found = findDatabase(text);
  const isLeft = followerMode === 'moved' && typeof found === 'number' && found !== 0;
  return isLeft ? errorReply('ERR SELECT is not allowed in cluster mode') : found;
}

function runPing({ connection }: CommandContext, args: Args): Reply {
  const [message] = args;
  if (args.length > 1) return wrongArity('ping');
  if (connection.client.isOnlyListening) {
    return arrayReply([bulkReply('pong'), bulkReply(message ?? '')]);
  }
  return message === undefined ? pong : bulkReply(message);
}

function runReset({ connection, node }: CommandContext): Reply {
  node.subscriptions.forget(connection);
  node.monitors.delete(connection);
  connection.client.reset(node.settings, node.access.logins);
  return { type: 'simple', text: 'RESET' };
}

const common = { group: 'connection', categories: ['fast'] } as const;
/** A client can always log in, start over or leave. */
const alwaysAllowed = { ...common, isAllowedAfterRefusedMulti: true, isAllowedBeforeAuth: true };

export const connectionCommands: readonly ServerCommand[] = [
  {
    ...common,
    name: 'ping',
    since: '1.0.0',
    inTransaction: 'queued',
    arity: -1,
    summary: 'Replies PONG, or with the given message. It needs no leader.',
    isAllowedWhileSubscribed: true,
    run: runPing,
  },
  {
    ...common,
    name: 'echo',
    since: '1.0.0',
    inTransaction: 'queued',
    arity: 2,
    summary: 'Replies with its argument.',
    run: (_context, [message = '']) => bulkReply(message),
  },
  {
    ...alwaysAllowed,
    name: 'quit',
    since: '1.0.0',
    inTransaction: 'runs',
    arity: -1,
    summary: 'Ends this connection, once earlier replies have been sent.',
    isAllowedWhileSubscribed: true,
    run: ({ connection }) => {
      connection.closeSoon();
      return okReply;
    },
  },
  {
    ...alwaysAllowed,
    name: 'reset',
    since: '6.2.0',
    inTransaction: 'runs',
    arity: 1,
    summary:
      'Returns this connection to its initial state, ending its login, transaction and subscriptions.',
    isAllowedWhileSubscribed: true,
    readsState: () => true,
    run: runReset,
  },
  {
    ...common,
    name: 'select',
    since: '1.0.0',
    inTransaction: 'runs',
    arity: 2,
    summary: "Chooses the database for this connection's later commands.",
    run: runSelect,
  },
  {
    ...alwaysAllowed,
    name: 'auth',
    since: '1.0.0',
    arity: -2,
    summary: 'Logs this connection in, as the default user unless another is named.',
    readsState: () => true,
    run: runAuth,
  },
  {
    ...alwaysAllowed,
    name: 'hello',
    since: '6.0.0',
    arity: -1,
    summary:
      'Chooses RESP2 or RESP3, and describes the node. It can also log in and name the connection.',
    readsState: hasPassword,
    run: runHello,
  },
  clientCommand,
];
