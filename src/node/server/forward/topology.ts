/**
 * Describes the cluster in Redis's terms: the leader is the master of all keys, and the other members are its replicas.
 * CLUSTER, SENTINEL and its events, ROLE and INFO are all derived from this view.
 */

import { createHash } from 'node:crypto';
import type { Address, NodeSettings } from '../../../core/control/index.ts';
import { usualMasterName } from '../../../core/control/index.ts';
import { majority, type NodeId } from '../../../core/raft/index.ts';
import type { MemberContext } from './known-leader.ts';

export interface RedisNode {
  readonly id: NodeId;
  /** A stable node id of 40 hex digits, as in Redis Cluster. */
  readonly hexId: string;
  readonly address: Address;
  readonly isSelf: boolean;
  readonly isVoter: boolean;
  /** True when the member appears to be dead, paused or partitioned from this node. */
  readonly isDown: boolean;
  readonly silentMs: number;
  /** The log index reported as the member's replication offset. A follower can only estimate it for its peers. */
  readonly offset: number;
}

/** The cluster as this node sees it. Members whose client address is unknown are left out. */
export interface Topology {
  /** The leader or, as in Redis, the previous one until a successor is known. Null in a new cluster. */
  readonly master: RedisNode | null;
  /** True when the node reported as `master` is the current leader, rather than a former or presumed one. */
  readonly hasLeader: boolean;
  /** True when `master` is down, or there has been no leader for an election timeout. */
  readonly isMasterDown: boolean;
  readonly replicas: readonly RedisNode[];
  /** The master, then the replicas. */
  readonly members: readonly RedisNode[];
  readonly quorum: number;
  /** How many voters are up, this node included. */
  readonly votersUp: number;
  /** True when this node cannot reach a majority, so the fault may lie with this node rather than the others. */
  readonly isInMinority: boolean;
}

export function topologyOf(node: MemberContext): Topology {
  const { health, addresses } = node;
  const { configuration, leaderId, id: self } = node.replica.raftState;
  const { voters, learners } = configuration;
  const all = [...voters, ...learners].flatMap((id) => {
    const address = addresses.get(id);
    return address ? [toRedisNode(node, id, address)] : [];
  });
  const master = all.find(({ id }) => id === health.lastLeaderId) ?? presumedMaster(node, all);
  const hasLeader = master !== null && master.id === leaderId;
  const replicas = all.filter((member) => member !== master);
  const quorum = majority(voters.length);
  const votersUp = voters.filter((id) => !health.isDown(id)).length;
  return {
    master,
    hasLeader,
    isMasterDown: health.isLeaderOverdue || (master?.isDown ?? false),
    replicas,
    members: master ? [master, ...replicas] : replicas,
    quorum,
    votersUp,
    isInMinority: votersUp < quorum && (leaderId === null || leaderId === self),
  };
}

/**
 * Guesses a master when the last leader is unknown, as after a restart, or has left the cluster. A guess is better than
 * none, because some clients forget all nodes when no slot has an owner.
 */
function presumedMaster({ replica }: MemberContext, all: readonly RedisNode[]): RedisNode | null {
  const { votedFor, currentTerm } = replica.raftState;
  if (currentTerm === 0) return null;
  return all.find(({ id }) => id === votedFor) ?? all[0] ?? null;
}

function toRedisNode(node: MemberContext, id: NodeId, address: Address): RedisNode {
  const { id: self, configuration, leadership, commitIndex } = node.replica.raftState;
  const isDown = node.health.isDown(id);
  return {
    id,
    hexId: hexIdOf(node, id),
    address,
    isSelf: id === self,
    isVoter: configuration.voters.includes(id),
    isDown,
    silentMs: Math.round(node.health.silentMs(id)),
    offset: leadership?.progress.get(id)?.matchIndex ?? (isDown ? 0 : commitIndex),
  };
}

/** Returns a Redis-style node id. It is a hash, so as not to reveal clusterId, which unlocks the Raft port. */
export function hexIdOf({ settings: { clusterId } }: MemberContext, id: NodeId): string {
  return createHash('sha1').update(`${clusterId} ${id}`).digest('hex');
}

/** Returns the Sentinel master names, such as `mymaster`, used in SENTINEL MASTERS and in Sentinel events. */
export function masterNamesOf({ cluster, masterName }: NodeSettings): readonly string[] {
  return [...new Set([masterName ?? cluster, cluster, usualMasterName])];
}
