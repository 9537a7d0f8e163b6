/** ROLE and the replication section of INFO. The commit index is reported as Redis's replication offset. */

import { arrayReply, bulkReply, integerReply, type Reply } from '../../../core/base/index.ts';
import { hexIdOf, type RedisNode, type Topology, topologyOf } from '../forward/topology.ts';
import type { NodeContext } from '../node-context.ts';

/** Like Redis, a master lists only the replicas that are connected. */
function connectedReplicas({ replicas }: Topology): readonly RedisNode[] {
  return replicas.filter(({ isDown }) => !isDown);
}

/** Returns the master that a follower reports. A former leader reports none until it learns of its successor. */
function upstreamOf({ master, hasLeader, isMasterDown }: Topology) {
  const address = master && !master.isSelf ? master.address : null;
  return { address, isLinkUp: hasLeader && !isMasterDown };
}

export function roleReply(node: NodeContext): Reply {
  const { commitIndex, role } = node.replica.raftState;
  const topology = topologyOf(node);
  if (role === 'leader') {
    const replicas = connectedReplicas(topology).map(({ address: { host, port }, offset }) =>
      arrayReply([host, String(port), String(offset)].map(bulkReply)),
    );
    return arrayReply([bulkReply('master'), integerReply(commitIndex), arrayReply(replicas)]);
  }
  const { address, isLinkUp } = upstreamOf(topology);
  return arrayReply([
    bulkReply('slave'),
    bulkReply(address?.host ?? ''),
    integerReply(address?.port ?? 0),
    bulkReply(isLinkUp ? 'connected' : 'connect'),
    integerReply(commitIndex),
  ]);
}

export function replicationSection(node: NodeContext): Record<string, string | number> {
  const { raftState: raft } = node.replica;
  const topology = topologyOf(node);
  const offsets = {
    master_replid: topology.master?.hexId ?? hexIdOf(node, raft.id),
    master_repl_offset: raft.commitIndex,
  };
  if (raft.role === 'leader') {
    const slaves = connectedReplicas(topology).map(({ address, offset, silentMs }, at) => [
      `slave${at}`,
      `ip=${address.host},port=${address.port},state=online,offset=${offset},lag=${Math.floor(silentMs / 1000)}`,
    ]);
    const listed = { connected_slaves: slaves.length, ...Object.fromEntries(slaves) };
    return { role: 'master', ...listed, ...offsets };
  }
  const { address, isLinkUp } = upstreamOf(topology);
  return {
    role: 'slave',
    ...(address && { master_host: address.host, master_port: address.port }),
    master_link_status: isLinkUp ? 'up' : 'down',
    master_sync_in_progress: 0,
    slave_repl_offset: raft.lastApplied,
    slave_read_only: 1,
    connected_slaves: 0,
    ...offsets,
  };
}
