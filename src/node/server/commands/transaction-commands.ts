/** WATCH, UNWATCH, MULTI, EXEC and DISCARD. The commands between MULTI and EXEC are queued by dispatch.ts. */

import { errorReply, okReply, type Reply } from '../../../core/base/index.ts';
import { allKeys } from '../../../core/kv/index.ts';
import { withScriptsAs } from '../access/script-permissions.ts';
import { noDatabaseReply } from '../client/client-state.ts';
import { PendingExec, PendingWatch } from '../client/pending-transaction.ts';
import { reportRefusalAtExec } from '../client/refusals.ts';
import { TransactionQueue } from '../client/transaction-queue.ts';
import { redirectOf } from '../forward/cluster-redirects.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';

const nested = errorReply('ERR MULTI calls can not be nested');
const watchInMulti = errorReply('ERR WATCH inside MULTI is not allowed');
const execWithoutMulti = errorReply('ERR EXEC without MULTI');
const discardWithoutMulti = errorReply('ERR DISCARD without MULTI');
const aborted = errorReply('EXECABORT Transaction discarded because of previous errors.');

function runWatch({ node, connection, submit }: CommandContext, keys: Args) {
  const { client } = connection;
  if (client.transaction) return watchInMulti;
  const { database } = client;
  const { keyspace } = node.replica.machine;
  const refusal = database === null ? noDatabaseReply : client.watch.add(keyspace, database, keys);
  if (refusal || database === null) {
    client.watch.isRefused = true;
    return refusal;
  }
  const watch = new PendingWatch(keys, database, connection);
  connection.awaitOutcome(watch);
  submit(watch);
  return null;
}

function runUnwatch({ connection: { client } }: CommandContext): Reply {
  client.unwatch();
  return okReply;
}

function runMulti({ connection: { client }, session }: CommandContext): Reply {
  if (client.transaction && !client.transaction.isRefused) return nested;
  client.transaction = new TransactionQueue(session, client.database);
  return okReply;
}

function runExec({ node, connection, submit, session }: CommandContext): Reply | null {
  const { transaction, watch } = connection.client;
  if (!transaction) return execWithoutMulti;
  const watched = watch.forExec();
  const isAborted = transaction.isAborted || watch.isRefused;
  connection.client.endTransaction();
  if (isAborted) return aborted;
  // This node may have been the leader when the commands were queued.
  for (const command of transaction.commands) {
    const moved = redirectOf(node, connection.client, command);
    if (!moved) continue;
    connection.client.redirected();
    return moved;
  }
  const { known, gate, log } = node.access;
  // The ACL rules may have changed since a command was queued.
  if (known.hasUsers)
    transaction.prepare((command) => {
      const verdict = gate.judge(connection.client, [command.spec.name, ...command.args]);
      if (verdict.type === 'refuse') return reportRefusalAtExec(log, connection, verdict);
      return withScriptsAs(verdict.user, command, node.replica);
    });
  if (transaction.commands.length + watched.length === 0) return transaction.answer([]);
  const exec = new PendingExec(transaction, watched, connection, session);
  connection.awaitOutcome(exec);
  submit(exec);
  return null;
}

function runDiscard({ connection: { client } }: CommandContext): Reply {
  if (!client.transaction) return discardWithoutMulti;
  client.endTransaction();
  return okReply;
}

const transactions = { group: 'transactions', inTransaction: 'runs' } as const;

export const transactionCommands: readonly ServerCommand[] = [
  {
    ...transactions,
    name: 'watch',
    since: '2.2.0',
    arity: -2,
    summary: 'Makes the next EXEC run nothing if any of the given keys is written by then.',
    categories: ['fast'],
    keys: allKeys,
    access: 'RO',
    run: runWatch,
  },
  {
    ...transactions,
    name: 'unwatch',
    since: '2.2.0',
    arity: 1,
    summary: 'Cancels every WATCH of this connection.',
    categories: ['fast'],
    inTransaction: 'queued',
    run: runUnwatch,
  },
  {
    ...transactions,
    name: 'multi',
    since: '1.2.0',
    arity: 1,
    summary: "Begins queueing this connection's commands for EXEC.",
    categories: ['fast'],
    isAllowedAfterRefusedMulti: true,
    run: runMulti,
  },
  {
    ...transactions,
    name: 'exec',
    since: '1.2.0',
    arity: 1,
    summary:
      'Runs the commands queued since MULTI atomically, as one log entry if any of them writes.',
    isAllowedAfterRefusedMulti: true,
    run: runExec,
  },
  {
    ...transactions,
    name: 'discard',
    since: '2.0.0',
    arity: 1,
    summary: 'Drops the commands queued since MULTI, and cancels every WATCH.',
    categories: ['fast'],
    isAllowedAfterRefusedMulti: true,
    run: runDiscard,
  },
];
