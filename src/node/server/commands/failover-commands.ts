/**
 * FAILOVER, SENTINEL FAILOVER and CLUSTER FAILOVER. All use leadership transfer (dissertation 3.10), so no write is lost.
 * As in Redis, FAILOVER replies when the transfer begins. The other two may have to ask the leader, which replies when it
 * is done.
 */

import {
  errorReply,
  notAnIntegerReply,
  okReply,
  type Reply,
  syntaxErrorReply,
} from '../../../core/base/index.ts';
import { bestTransferTarget, type NodeId, ownHealthProblem } from '../../../core/raft/index.ts';
import { submitAdminCommand } from '../admin-reply.ts';
import { PendingReply } from '../client/pending-command.ts';
import { hostAndPort } from '../forward/redirection.ts';
import { masterNamesOf, type RedisNode, topologyOf } from '../forward/topology.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext } from './server-command.ts';

export const noSuchMasterReply = errorReply('ERR No such master with that name');
const inProgress = errorReply('INPROG Failover already in progress');
const noGoodReplica = errorReply('NOGOODSLAVE No suitable replica to promote');
const notReplica = errorReply('ERR You should send CLUSTER FAILOVER to a replica');
const masterIsDown = errorReply('ERR Master is down or failed, please use CLUSTER FAILOVER FORCE');
const notVoter = errorReply('ERR A learner cannot lead; promote it first');
const noMajority = errorReply(
  'NOQUORUM No node can lead without a majority, not even with FORCE or TAKEOVER; bring back more nodes',
);
const notInCluster = errorReply(
  'ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.',
);
const noOwnTimeout = errorReply(
  'ERR FAILOVER supports neither TIMEOUT nor FORCE: a transfer gives up after an election timeout, and never loses a write',
);
const noAbort = errorReply(
  'ERR a transfer of leadership cannot be aborted; it gives up after an election timeout',
);

/** How many values follow each option of FAILOVER. The last one is a number. */
const valueCounts = new Map(Object.entries({ to: 2, timeout: 1, force: 0 }));

/** Returns the values of each given option, by its name. */
function parseFailover(args: Args): Map<string, Args> | Reply {
  const options = new Map<string, Args>();
  for (let at = 0; at < args.length;) {
    const name = args[at]?.toLowerCase() ?? '';
    const end = at + 1 + (valueCounts.get(name) ?? Infinity);
    if (end > args.length || options.has(name)) return syntaxErrorReply;
    const values = args.slice(at + 1, end);
    const number = parseInteger(values.at(-1) ?? '0');
    if (number === null) return notAnIntegerReply;
    if (name === 'timeout' && number <= 0)
      return errorReply('ERR FAILOVER timeout must be greater than 0');
    options.set(name, values);
    at = end;
  }
  return options;
}

export function runFailover({ connection, node }: CommandContext, args: Args): Reply {
  const { raftState: raft } = node.replica;
  if (connection.client.followerMode === 'moved') return notInCluster;
  if (args.join(' ').toLowerCase() === 'abort')
    return raft.leadership?.transfer ? noAbort : errorReply('ERR No failover in progress.');
  const options = parseFailover(args);
  if ('type' in options) return options;
  if (!raft.leadership) return errorReply('ERR FAILOVER is not valid when server is a replica.');
  if (raft.leadership.transfer) return errorReply('ERR FAILOVER already in progress.');
  const candidates = topologyOf(node).replicas.filter(mayLead);
  if (candidates.length === 0) return errorReply('ERR FAILOVER requires connected replicas.');
  if (options.has('timeout') || options.has('force')) return noOwnTimeout;
  const to = options.get('to')?.join(':');
  const target = to
    ? candidates.find(({ address }) => hostAndPort(address) === to)?.id
    : bestTransferTarget(raft);
  if (!target) return errorReply('ERR FAILOVER target HOST and PORT is not a replica.');
  node.admin({ command: { type: 'transfer', target }, settle: () => {} });
  return okReply;
}

function mayLead({ isVoter, isDown }: RedisNode): boolean {
  return isVoter && !isDown;
}

/** Transfers leadership to `target`. A follower forwards the request to the current or next leader. */
function transferTo({ connection, node }: CommandContext, target: NodeId): null {
  if (node.replica.raftState.leadership)
    return submitAdminCommand(connection, node, { type: 'transfer', target });
  connection.routes.forwardAdmin(['raft', 'transfer', target], new PendingReply(connection));
  return null;
}

/** Runs SENTINEL FAILOVER. Rejects an unknown master name, so that a client cannot fail over the wrong cluster. */
export function sentinelFailover(context: CommandContext, [name = '']: Args): Reply | null {
  const { node } = context;
  if (!masterNamesOf(node.settings).includes(name)) return noSuchMasterReply;
  const { replicas, hasLeader, isInMinority } = topologyOf(node);
  const { raftState: raft } = node.replica;
  // Only the leader knows the health of the others, so a follower prefers itself if it is healthy.
  const preferred = raft.leadership ? bestTransferTarget(raft) : !ownHealthProblem(raft) && raft.id;
  const rankOf = ({ id, isSelf }: RedisNode) => (id === preferred ? 1 : -Number(isSelf));
  const [best] = replicas.filter(mayLead).sort((a, b) => rankOf(b) - rankOf(a));
  if (!best || isInMinority) return noGoodReplica;
  if (!hasLeader || raft.leadership?.transfer) return inProgress;
  return transferTo(context, best.id);
}

/**
 * Runs CLUSTER FAILOVER, which transfers leadership to this node. If there is no leader, the command fails, unless
 * FORCE or TAKEOVER is given: then it waits for an election first.
 */
export function clusterFailover(context: CommandContext, [option]: Args): Reply | null {
  const isForced = option !== undefined;
  if (isForced && !/^(force|takeover)$/i.test(option)) return syntaxErrorReply;
  const { id, leadership, configuration } = context.node.replica.raftState;
  const { hasLeader, isMasterDown, isInMinority } = topologyOf(context.node);
  if (leadership) return notReplica;
  if (!configuration.voters.includes(id)) return notVoter;
  if (!isForced && (isMasterDown || !hasLeader)) return masterIsDown;
  return isInMinority ? noMajority : transferTo(context, id);
}
