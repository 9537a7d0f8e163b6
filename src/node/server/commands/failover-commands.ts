/**
 * SENTINEL FAILOVER and CLUSTER FAILOVER. Both use leadership transfer (dissertation 3.10), so no write is lost. Redis
 * replies OK when a failover begins; these commands reply when it is done.
 */

import { errorReply, type Reply, syntaxErrorReply } from '../../../core/base/index.ts';
import { bestTransferTarget, type NodeId, ownHealthProblem } from '../../../core/raft/index.ts';
import { submitAdminCommand } from '../admin-reply.ts';
import { PendingReply } from '../client/pending-command.ts';
import { masterNamesOf, type RedisNode, topologyOf } from '../forward/topology.ts';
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
  const [best] = replicas
    .filter(({ isVoter, isDown }) => isVoter && !isDown)
    .sort((a, b) => rankOf(b) - rankOf(a));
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
