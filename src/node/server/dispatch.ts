/**
 * Looks up a request's command and runs it, submits it to the state machine, or queues it in the client's transaction.
 * Server commands such as INFO are in ./commands; state machine commands such as SET are in src/core/kv.
 */

import { type ByteString, errorReply, printable, type Reply } from '../../core/base/index.ts';
import {
  type Command,
  type CommandSpec,
  categoriesOf,
  findCommand,
  hasRightArity,
  unknownCommand,
  wrongArity,
} from '../../core/kv/index.ts';
import type { RawRequest } from '../resp/index.ts';
import type { Verdict } from './access/gate.ts';
import { loginNameIn } from './access/login.ts';
import { withScriptsAs } from './access/script-permissions.ts';
import { noDatabaseReply } from './client/client-state.ts';
import type { Connection } from './client/connection.ts';
import { PendingCommand, PendingReply } from './client/pending-command.ts';
import { discarded, reportRefusal, reportRefusalAtExec } from './client/refusals.ts';
import { queuedReply, TransactionQueue } from './client/transaction-queue.ts';
import { refuseRdbCommand } from './commands/operator-commands.ts';
import type { CommandContext, NodeCommand } from './commands/server-command.ts';
import { findServerCommand } from './commands/server-commands.ts';
import { redirectOf, redirectOfRead } from './forward/cluster-redirects.ts';
import { followerServiceOf, scriptAsRead } from './forward/follower-service.ts';
import { readonlyReply } from './forward/redirection.ts';
import type { NodeContext } from './node-context.ts';

const notInTransaction = errorReply('ERR Command not allowed inside a transaction');
const printedCharsMax = 128;

const multiRefused = errorReply(
  'ERR MULTI was refused, so nothing runs until EXEC, DISCARD or RESET ends what should have been a transaction',
);
const sessionRefused = errorReply(
  'ERR RAFT SESSION was refused, so this command did not run; it could run twice when it is sent again',
);

/** Answers a request immediately, or reserves a slot for its reply and calls `submit`. */
export function dispatch(
  node: NodeContext,
  connection: Connection,
  request: RawRequest,
  submit: (command: PendingCommand) => void,
): void {
  const { client } = connection;
  const verdict = node.access.gate.judge(client, request);
  if (verdict.type === 'refuse' && verdict.reason === 'otherRules') {
    connection.answer(verdict.reply);
    return;
  }
  const name = request[0] ?? '';
  const args = request.slice(1);
  // RAFT SESSION tags one write, and is used up even if that write is refused.
  const session =
    client.session && precedesTaggedWrite(connection, request) ? null : client.takeSession();
  // If RAFT SESSION failed, the next command would run without deduplication, so reject it. RAFT commands are exempt,
  // so that the client can send RAFT SESSION again.
  // A client that another node has declared anonymous gets NOAUTH instead, because it may not have sent RAFT SESSION itself.
  const isRefused =
    session === 'refused' &&
    (client.isAuthenticated || !client.forwarded) &&
    name.toLowerCase() !== 'raft';
  const context = { node, connection, session: session === 'refused' ? null : session, submit };
  client.request = request;
  const refusal = isRefused ? sessionRefused : run(context, verdict, name, args);
  client.request = null;
  if (refusal) refuse(node, connection, request, refusal);
  else if (!node.monitors.isEmpty) showToMonitors(node, connection, request);
}

/** The server's commands that write, or that begin or end a transaction or a session. */
const usesTag = /^(multi|exec|discard|acl\|(set|del)user|raft\|session)$/;

/**
 * Returns whether a command, such as GET or PING, leaves the tag of RAFT SESSION for a later write. A forwarding node
 * tags each command by itself.
 */
function precedesTaggedWrite({ client }: Connection, [name = '', ...args]: RawRequest): boolean {
  if (client.session === 'refused' || client.isForwarder) return false;
  const command = findServerCommand(name);
  if (!command) return findCommand(name)?.kind === 'read';
  return !usesTag.test(command.subcommands ? calledName(command.name, args) : command.name);
}

/** As in Redis, monitors see no command of the category `admin`. */
function showToMonitors(node: NodeContext, connection: Connection, request: RawRequest): void {
  const [name = '', first] = request;
  const command = findServerCommand(name);
  if (command && categoriesOf(command, first?.toLowerCase()).has('admin')) return;
  // An earlier command may have deleted a monitor's user.
  node.access.known.update();
  node.monitors.show(connection, request, Date.now());
}

/**
 * Looks up a command and starts it, or queues it inside MULTI. Returns an error reply if rejected, else null. As in Redis,
 * a missing login is reported before a malformed command, and a missing permission after it.
 */
function run(
  context: CommandContext,
  verdict: Verdict,
  name: ByteString,
  args: readonly ByteString[],
): Reply | null {
  const { client } = context.connection;
  const spec = findCommand(name);
  if (client.isOnlyListening && !findServerCommand(name)?.isAllowedWhileSubscribed) {
    const isCall = spec && hasRightArity(spec.arity, args.length);
    const isWrite = isCall && context.node.demotedPrimary.refuses(client, { spec, args });
    return isWrite ? readonlyReply : whileListening(name);
  }
  if (client.transaction?.isRefused && !findServerCommand(name)?.isAllowedAfterRefusedMulti)
    return multiRefused;
  if (verdict.type === 'refuse' && verdict.reason === 'noLogin') return verdict.reply;
  return spec
    ? submitCommand(context, verdict, spec, args)
    : runServerCommand(context, verdict, name, args);
}

function submitCommand(
  context: CommandContext,
  verdict: Verdict,
  spec: CommandSpec,
  args: readonly ByteString[],
): Reply | null {
  const { connection, node } = context;
  const { client } = connection;
  const database = client.transaction ? client.transaction.database : client.database;
  client.lastCommand = spec.help ? calledName(spec.name, args) : spec.name;
  if (!hasRightArity(spec.arity, args.length)) return wrongArity(spec.name);
  const malformed = spec.checkSubcommand?.(args);
  if (malformed) return malformed;
  if (database === null) return noDatabaseReply;
  if (verdict.type === 'refuse') return reportRefusal(node.access.log, connection, verdict);
  const command = { spec, args, database };
  const moved = redirectOf(node, client, command);
  if (moved) redirect(context, spec.name, moved);
  else if (!client.transaction)
    submitAlone(context, command, withScriptsAs(verdict.user, command, node.replica));
  else if (node.demotedPrimary.refuses(client, command)) return readonlyReply;
  else connection.answer(client.transaction.add({ command }, args) ?? queuedReply);
  return null;
}

/** Submits a data command outside MULTI. `allowed` is the form to run, in which a script may have an ACL wrapper. */
function submitAlone(
  { node, connection, session, submit }: CommandContext,
  command: Command,
  allowed: Command,
): void {
  const isDemoted = node.demotedPrimary.serves(connection.client);
  // A command sent after RAFT SESSION always goes through the Raft log, so that a retry gets the stored reply.
  const service = session || isDemoted ? null : followerServiceOf(node, connection.client, command);
  if (service === 'atLeader') {
    const reply = new PendingReply(connection);
    connection.waitFor(reply);
    connection.routes.forwardAdmin([command.spec.name, ...command.args], reply);
    return;
  }
  const pending = new PendingCommand(
    service ? scriptAsRead(allowed, service) : allowed,
    connection,
    session,
  );
  connection.awaitOutcome(pending);
  // The next command may need a script that this one loads at the leader.
  if (isDemoted && command.spec.group === 'scripting') connection.waitFor(pending);
  submit(pending);
}

function runServerCommand(
  context: CommandContext,
  verdict: Verdict,
  name: ByteString,
  args: readonly ByteString[],
): Reply | null {
  const { connection, node } = context;
  const { client } = connection;
  const command = findServerCommand(name);
  if (!command) return refuseRdbCommand(name) ?? unknownCommand(name, args);
  client.lastCommand = command.help ? calledName(command.name, args) : command.name;
  if (!hasRightArity(command.arity, args.length)) return wrongArity(command.name);
  const malformed = command.checkSubcommand?.(args);
  if (malformed) return malformed;
  if (verdict.type === 'refuse') return reportRefusal(node.access.log, connection, verdict);
  const moved = redirectOfRead(node, client, command, args);
  if (moved) redirect(context, command.name, moved);
  else if (client.transaction && command.inTransaction !== 'runs')
    return queue(client.transaction, command, context, args);
  else runNow(context, command, args);
  return null;
}

/** Unlike `refuse`, this holds nothing against the connection's next transaction, because the client goes on elsewhere. */
function redirect({ node, connection }: CommandContext, name: string, moved: Reply): void {
  node.statistics.commands.refused(name, moved);
  connection.client.redirected();
  connection.answer(moved);
}

/** Runs a non-data command, such as INFO. If it returns no reply, it has arranged to send one later. */
function runNow(context: CommandContext, command: NodeCommand, args: readonly ByteString[]): void {
  const { connection, node } = context;
  const reply = command.run(context, args);
  if (!reply) return;
  connection.answer(reply);
  const tookMs = performance.now() - connection.client.lastActiveMs;
  if (node.statistics.answered(command.name, tookMs, reply))
    node.statistics.slowLog.add({ words: [command.name, ...args], origin: connection }, tookMs);
}

/** Queues a non-data command, such as PING, for EXEC. Returns an error reply if it is not allowed in MULTI. */
function queue(
  transaction: TransactionQueue,
  command: NodeCommand,
  context: CommandContext,
  args: readonly ByteString[],
): Reply | null {
  if (command.inTransaction !== 'queued') return notInTransaction;
  const refusal = command.check?.(args);
  if (refusal) return refusal;
  const inExec = { ...context, isInExec: true };
  const { node, connection } = context;
  const run = () => {
    const verdict = node.access.gate.judge(connection.client, [command.name, ...args]);
    if (verdict.type === 'refuse') return reportRefusalAtExec(node.access.log, connection, verdict);
    return command.run(inExec, args) ?? notInTransaction;
  };
  connection.answer(transaction.add({ run }, args) ?? queuedReply);
  return null;
}

/**
 * Replies with an error, and blocks whatever depends on the rejected command: the rest of its transaction, the commands
 * after a rejected SELECT, login, MULTI or RAFT SESSION, and the EXEC after a rejected WATCH.
 */
function refuse(
  node: NodeContext,
  connection: Connection,
  request: RawRequest,
  refusal: Reply,
): void {
  const [word = '', subcommand = ''] = request;
  const { client } = connection;
  const name = findCommand(word)?.name ?? findServerCommand(word)?.name ?? null;
  const reply = name === 'exec' ? discarded(refusal) : refusal;
  node.statistics.commands.refused(name, reply);
  if (client.transaction) client.transaction.abort();
  // Many libraries send SELECT 0 unasked. If that is refused, their commands still run where they should.
  else if (name === 'select' && subcommand !== `${client.database}`) client.database = null;
  // A listening client could neither log in again nor unsubscribe.
  else if (loginNameIn(request) !== null && !client.isOnlyListening) client.isAuthenticated = false;
  if (name === 'watch') client.watch.isRefused = true;
  if (name === 'multi' && client.isAuthenticated) client.transaction ??= TransactionQueue.refused();
  if (name === 'exec') client.endTransaction();
  if (name === 'raft' && subcommand.toLowerCase() === 'session') client.session = 'refused';
  connection.answer(reply);
}

/** Returns the name of a command with that of its subcommand, as in `client|list`. */
function calledName(name: string, [word = '']: readonly ByteString[]): string {
  return /^[a-z-]{1,32}$/i.test(word) ? `${name}|${word.toLowerCase()}` : name;
}

function whileListening(name: ByteString): Reply {
  return errorReply(
    `ERR Can't execute '${printable(name.toLowerCase(), printedCharsMax)}': only (P|S)SUBSCRIBE / ` +
      '(P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context',
  );
}
