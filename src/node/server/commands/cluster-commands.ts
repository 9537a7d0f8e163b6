/**
 * CLUSTER, READONLY, READWRITE and ASKING, for Redis Cluster clients. The Raft leader is presented as the master of all
 * hash slots. After a leader change, a MOVED reply makes clients look it up again; see redirection.ts.
 */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  okReply,
  type Reply,
  textReply,
} from '../../../core/base/index.ts';
import { fieldsReply } from '../../../core/kv/index.ts';
import { keySlot, slotCount } from '../forward/redirection.ts';
import { hexIdOf, type RedisNode, type Topology, topologyOf } from '../forward/topology.ts';
import type { NodeContext } from '../node-context.ts';
import { clusterFailover } from './failover-commands.ts';
import { fieldLines } from './info.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { type Subcommand, withSubcommands } from './subcommands.ts';

const lastSlot = slotCount - 1;
/** COUNTKEYSINSLOT scans every key, so it is refused above this count to avoid delaying heartbeats. */
const countedKeysMax = 100_000;

const disabled = errorReply('ERR This instance has cluster support disabled');
const tooManyKeys = errorReply(
  `ERR keys are counted only while there are at most ${countedKeysMax}`,
);

/**
 * Whether to report a member as failed. As in Redis Cluster, a node in a minority partition only suspects the others
 * and keeps listing them, because its clients need them to find the majority.
 */
function hasFailed({ isInMinority }: Topology, { isDown }: RedisNode): boolean {
  return isDown && !isInMinority;
}

/** CLUSTER SLOTS. Failed replicas are omitted, but the master is listed even if it has failed. */
function slots({ node }: CommandContext): Reply {
  const topology = topologyOf(node);
  const { master, replicas } = topology;
  if (!master) return arrayReply([]);
  const offered = [master, ...replicas.filter((member) => !hasFailed(topology, member))];
  const described = offered.map(({ address: { host, port }, hexId }) =>
    arrayReply([bulkReply(host), integerReply(port), bulkReply(hexId), arrayReply([])]),
  );
  return arrayReply([arrayReply([integerReply(0), integerReply(lastSlot), ...described])]);
}

function shards({ node }: CommandContext): Reply {
  const topology = topologyOf(node);
  const owned = topology.master ? [integerReply(0), integerReply(lastSlot)] : [];
  const described = topology.members.map((member) =>
    fieldsReply({
      id: member.hexId,
      port: member.address.port,
      ip: member.address.host,
      endpoint: member.address.host,
      role: member === topology.master ? 'master' : 'replica',
      'replication-offset': member.offset,
      health: hasFailed(topology, member) ? 'fail' : 'online',
    }),
  );
  const shard = fieldsReply({ slots: arrayReply(owned), nodes: arrayReply(described) });
  return arrayReply([shard]);
}

/** Formats one member's line of CLUSTER NODES, as in Redis Cluster's nodes.conf. */
function lineOf(node: NodeContext, topology: Topology, member: RedisNode): string {
  const { hexId, address, isSelf, isDown } = member;
  const isMaster = member === topology.master;
  const flags = [...(isSelf ? ['myself'] : []), isMaster ? 'master' : 'slave'];
  if (isDown) flags.push(hasFailed(topology, member) ? 'fail' : 'fail?');
  return [
    hexId,
    `${address.host}:${address.port}@${address.port}`,
    flags.join(','),
    isMaster ? '-' : (topology.master?.hexId ?? '-'),
    ...['0', '0', String(node.replica.raftState.currentTerm)],
    isDown ? 'disconnected' : 'connected',
    ...(isMaster ? [`0-${lastSlot}`] : []),
  ].join(' ');
}

function nodes({ node }: CommandContext): Reply {
  const topology = topologyOf(node);
  return textReply(topology.members.map((each) => `${lineOf(node, topology, each)}\n`).join(''));
}

function info({ node }: CommandContext): Reply {
  const { hasLeader, isMasterDown, isInMinority, members } = topologyOf(node);
  const owned = hasLeader && !isMasterDown && !isInMinority ? slotCount : 0;
  const suspected = isInMinority ? slotCount : 0;
  const { currentTerm } = node.replica.raftState;
  const fields = {
    cluster_state: owned > 0 ? 'ok' : 'fail',
    cluster_slots_assigned: slotCount,
    cluster_slots_ok: owned,
    cluster_slots_pfail: suspected,
    cluster_slots_fail: slotCount - owned - suspected,
    cluster_known_nodes: members.length,
    cluster_size: 1,
    cluster_current_epoch: currentTerm,
    cluster_my_epoch: currentTerm,
  };
  return textReply(fieldLines(fields));
}

function countKeys({ node }: CommandContext, [slot = '']: Args): Reply {
  const { store } = node.replica.machine;
  if (!/^[0-9]{1,5}$/.test(slot) || Number(slot) >= slotCount)
    return errorReply('ERR Invalid slot');
  if (store.size > countedKeysMax) return tooManyKeys;
  let count = 0;
  for (const key of store.keys()) if (keySlot(key) === Number(slot)) count += 1;
  return integerReply(count);
}

function replicas({ node }: CommandContext, [hexId = '']: Args): Reply {
  const topology = topologyOf(node);
  const named = topology.members.find((member) => member.hexId === hexId);
  if (!named) return errorReply(`ERR Unknown node ${hexId}`);
  if (named !== topology.master) return errorReply('ERR The specified node is not a master');
  return arrayReply(topology.replicas.map((member) => bulkReply(lineOf(node, topology, member))));
}

const replicasCommand: Subcommand = {
  categories: ['admin'],
  argCount: 1,
  help: ['<node-id>', "Returns the CLUSTER NODES lines of the followers, given the leader's ID."],
  run: replicas,
};

const clusterSubcommands = withSubcommands('cluster', {
  slots: {
    help: ['', 'Shows one range of all hash slots, with the leader and its live followers.'],
    run: slots,
  },
  shards: {
    help: ['', "Shows the only shard, with each member's address, role and health."],
    run: shards,
  },
  nodes: {
    help: ['', 'Describes each member on one line. The leader appears as the master.'],
    run: nodes,
  },
  info: {
    help: ['', 'Reports whether a leader is serving, with the Raft term as the epoch.'],
    run: info,
  },
  myid: {
    help: ['', "Returns this node's ID as it appears in CLUSTER NODES."],
    run: ({ node }) => bulkReply(hexIdOf(node, node.settings.id)),
  },
  keyslot: {
    argCount: 1,
    help: ['<key>', 'Computes which hash slot a key belongs to.'],
    run: (_context, [key = '']) => integerReply(keySlot(key)),
  },
  countkeysinslot: {
    argCount: 1,
    help: ['<slot>', 'Counts the keys of database 0 that belong to a hash slot.'],
    run: countKeys,
  },
  links: {
    help: ['', 'Returns an empty list, because there is no cluster bus.'],
    run: () => arrayReply([]),
  },
  failover: {
    categories: ['admin'],
    argCount: { min: 0, max: 1 },
    help: [
      '[FORCE|TAKEOVER]',
      'Transfers leadership to this follower. If there is no leader, FORCE and\nTAKEOVER wait for an election. Both still need a majority.',
    ],
    run: clusterFailover,
  },
  replicas: replicasCommand,
  slaves: replicasCommand,
});

/** Wraps a command so that it fails unless the connection emulates Redis Cluster (`followerMode` is `moved`). */
function whenEnabled(run: Subcommand['run']): Subcommand['run'] {
  return (context, args) =>
    context.connection.client.followerMode === 'moved' ? run(context, args) : disabled;
}

/** Builds a command by which a cluster client says how its connection is used. */
function modeCommand(name: string, summary: string, readsFromReplica?: boolean): ServerCommand {
  return {
    name,
    group: 'cluster',
    since: '3.0.0',
    arity: 1,
    summary,
    categories: ['fast', 'connection'],
    inTransaction: 'queued',
    run: whenEnabled(({ connection: { client } }) => {
      client.readsFromReplica = readsFromReplica ?? client.readsFromReplica;
      return okReply;
    }),
  };
}

export const clusterCommands: readonly ServerCommand[] = [
  {
    name: 'cluster',
    group: 'cluster',
    since: '3.0.0',
    arity: -2,
    summary:
      'Presents the cluster as a Redis Cluster with one shard. Needs the follower mode `moved`.',
    readsState: () => true,
    ...clusterSubcommands,
    run: whenEnabled(clusterSubcommands.run),
  },
  modeCommand(
    'readonly',
    "Lets a follower in mode `moved` serve this connection's reads instead of redirecting them.",
    true,
  ),
  modeCommand('readwrite', 'Undoes READONLY.', false),
  modeCommand(
    'asking',
    'Accepted from Redis Cluster clients, and has no effect, because slots never migrate.',
  ),
];
