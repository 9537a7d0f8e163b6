/** WAIT, WAITAOF and FAILOVER: Redis's replication commands, implemented on Raft. */

import {
  type ByteString,
  errorReply,
  notAnIntegerReply,
  type Reply,
} from '../../../core/base/index.ts';
import { beforeLog } from '../../../core/raft/index.ts';
import type { Connection } from '../client/connection.ts';
import { demotedReply } from '../client/demoted-primary.ts';
import { PendingReply } from '../client/pending-command.ts';
import { knownLeader } from '../forward/known-leader.ts';
import { notLeaderReply } from '../forward/redirection.ts';
import type { NodeContext } from '../node-context.ts';
import { runFailover } from './failover-commands.ts';
import { parseInteger, parseTimeout } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';

const onFollower = errorReply(
  'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is ' +
    'configured to be writable (which is not the default) writes to replicas are just local and are not propagated.',
);
const aofOnFollower = errorReply(
  'ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and ' +
    'are not propagated.',
);

/** Followers acknowledge only fsynced entries, so WAITAOF is WAIT plus an optional check of the leader's disk. */
function runWaitAof(context: CommandContext, [local = '', ...args]: Args): Reply | null {
  if (parseInteger(local) === null) return notAnIntegerReply;
  if (local !== '0' && local !== '1')
    return errorReply('ERR value is out of range, value must between 0 and 1');
  if ((parseInteger(args[0] ?? '') ?? -1) < 0)
    return errorReply('ERR value is out of range, must be positive');
  return runWait(context, args, Number(local));
}

/** Waits until enough nodes have stored what this connection wrote last, or until the timeout. */
function runWait(
  { connection, node }: CommandContext,
  [count = '', timeout = '']: Args,
  localMin: number | null = null,
): Reply | null {
  const [followersMin, timeoutMs] = [parseInteger(count), parseTimeout(timeout)];
  if (followersMin === null) return notAnIntegerReply;
  if (typeof timeoutMs !== 'number') return timeoutMs;
  const { leadership, log } = node.replica.raftState;
  const { followerMode, lastWriteIndex } = connection.client;
  if (!leadership && followerMode !== 'proxy')
    return refuseWait(connection, node, localMin === null ? onFollower : aofOnFollower);
  // If the client wrote nothing here, wait for the whole log: it may have written through an earlier leader.
  const index = lastWriteIndex === beforeLog ? log.lastIndex : lastWriteIndex;
  const goal = { index, followersMin, localMin };
  const reply = leadership && node.replicaWaits.replyIfReached(goal);
  if (reply) return reply;
  const pending = new PendingReply(connection, true);
  connection.waitFor(pending);
  const endMs = performance.now() + timeoutMs;
  const askLeader = () =>
    forwardWait(connection, pending, () => {
      const leftMs = timeoutMs === 0 ? 0 : Math.max(1, Math.ceil(endMs - performance.now()));
      return [...(localMin === null ? ['wait'] : ['waitaof', `${localMin}`]), count, `${leftMs}`];
    });
  const onLost = () =>
    followerMode === 'proxy'
      ? askLeader()
      : pending.settle(refuseWait(connection, node, demotedReply));
  if (leadership) node.replicaWaits.add(connection, { ...goal, pending, timeoutMs, onLost });
  else askLeader();
  return null;
}

/** Returns the error for WAIT on a non-leader: a "not leader" reply if `followerMode` is `error`, else `text`. */
function refuseWait({ client }: Connection, node: NodeContext, text: Reply): Reply {
  const { followerMode: follower } = client;
  return follower === 'error'
    ? notLeaderReply({ follower, leader: knownLeader(node), key: null })
    : text;
}

/**
 * Forwards WAIT over the connection that carried this client's writes, so the leader knows which write to wait for.
 * `wordsNow` is called on every attempt, so that a retry uses only the remaining timeout.
 */
function forwardWait(
  { routes }: Connection,
  pending: PendingReply,
  wordsNow: () => readonly ByteString[],
): void {
  routes.forward({
    get words() {
      return wordsNow();
    },
    database: 0,
    protocol: pending.protocol,
    isRepeatable: true,
    mayWait: true,
    session: null,
    mayHaveHappened: false,
    refusal: () => pending.refusal(),
    settle: (reply) => pending.settle(reply),
  });
}

export const replicaCommands: readonly ServerCommand[] = [
  {
    name: 'wait',
    arity: 3,
    group: 'generic',
    since: '3.0.0',
    summary:
      "Waits until a number of followers have stored this connection's last write, or until a timeout.",
    categories: ['connection'],
    readsState: () => true,
    run: runWait,
  },
  {
    name: 'waitaof',
    arity: 4,
    group: 'generic',
    since: '7.2.0',
    summary: "Like WAIT, and can also wait for the leader's own disk.",
    categories: ['connection'],
    readsState: () => true,
    run: runWaitAof,
  },
  {
    name: 'failover',
    arity: -1,
    group: 'server',
    since: '6.2.0',
    summary:
      'Starts a transfer of leadership to the given voter, or to the best successor. TIMEOUT, FORCE and ABORT are refused.',
    categories: ['admin'],
    run: runFailover,
  },
];
