/**
 * The members of the cluster as Redis's own tools know them: the leader is the master of all keys, and
 * the others are its replicas. CLUSTER, SENTINEL and its events, ROLE and INFO all show this one view in their forms.
 */

import { createHash } from 'node:crypto';
import type { Address, NodeSettings } from '../../../core/control/index.js';
import { usualMasterName } from '../../../core/control/index.js';
import { majority, type NodeId } from '../../../core/raft/index.js';
import type { NodeContext } from '../node-context.js';

export interface RedisNode {
  readonly id: NodeId;
  /** 40 hex digits that stay the same for the life of the cluster, as Redis Cluster has them. */
  readonly hexId: string;
  readonly address: Address;
  readonly isSelf: boolean;
  readonly isVoter: boolean;
  /** True when it is dead, paused or cut off, as far as this node can tell. */
  readonly isDown: boolean;
  readonly silentMs: number;
  /** The log index that stands for its replication offset. Only the leader knows those of others exactly. */
  readonly offset: number;
}

/** It has only the members whose client addresses are known. */
export interface Topology {
  /** The leader. Like Redis, it keeps the last master until there is a new one. Null in a new cluster. */
  readonly master: RedisNode | null;
  /** True when `master` leads now. */
  readonly hasLeader: boolean;
  /** True when `master` is down, or has not led for a while. */
  readonly isMasterDown: boolean;
  readonly replicas: readonly RedisNode[];
  /** The master, then the replicas. */
  readonly members: readonly RedisNode[];
  /** How many voters make a majority. */
  readonly quorum: number;
  /** How many voters are up, this node included. */
  readonly votersUp: number;
  /** True when this node has lost the majority. Then it may be the one that has failed, and not the others. */
  readonly isInMinority: boolean;
}

export function topologyOf(node: NodeContext): Topology {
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
 * A node does not know the last leader after a restart, and a leader may have left the cluster. It still names a
 * master, because some clients forget all nodes when no slot has an owner.
 */
function presumedMaster({ replica }: NodeContext, all: readonly RedisNode[]): RedisNode | null {
  const { votedFor, currentTerm } = replica.raftState;
  if (currentTerm === 0) return null;
  return all.find(({ id }) => id === votedFor) ?? all[0] ?? null;
}

function toRedisNode(node: NodeContext, id: NodeId, address: Address): RedisNode {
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

/** Returns a hash, since the clusterId itself admits peers to the Raft port. */
export function hexIdOf({ settings: { clusterId } }: NodeContext, id: NodeId): string {
  return createHash('sha1').update(`${clusterId} ${id}`).digest('hex');
}

/** Returns the names under which a node lists the master and publishes events. */
export function masterNamesOf({ cluster, masterName }: NodeSettings): readonly string[] {
  return [...new Set([masterName ?? cluster, cluster, usualMasterName])];
}
