/**
 * SENTINEL and ROLE, for clients that look up the master. Every node answers like a Sentinel that monitors this
 * cluster. Queries accept any master name, but SENTINEL MASTERS lists only the names from `masterNamesOf`.
 */

import {
  arrayReply,
  bulkReply,
  errorReply,
  mapReply,
  nullArrayReply,
  type Reply,
} from '../../../core/base/index.ts';
import { hexIdOf, masterNamesOf, type RedisNode, topologyOf } from '../forward/topology.ts';
import type { NodeContext } from '../node-context.ts';
import { noSuchMasterReply, sentinelFailover } from './failover-commands.ts';
import { roleReply } from './replication-report.ts';
import type { CommandContext, ServerCommand } from './server-command.ts';
import { type Subcommand, withSubcommands } from './subcommands.ts';

/** Redis's default priority of a replica. One with 0 is never promoted. */
const voterPriority = 100;

function toMap(fields: Readonly<Record<string, string | number>>): Reply {
  return mapReply(
    Object.entries(fields).map(([name, value]) => [bulkReply(name), bulkReply(String(value))]),
  );
}

function describeNode({ health }: NodeContext, member: RedisNode, kind: string) {
  const { id, hexId, address, isDown, silentMs } = member;
  return {
    name: id,
    ip: address.host,
    port: address.port,
    runid: hexId,
    flags: isDown ? `s_down,${kind},disconnected` : kind,
    'last-ok-ping-reply': silentMs,
    'down-after-milliseconds': health.downAfterMs,
  };
}

/**
 * Describes the leader as a Sentinel master. Returns null when this node has no leader and is in a minority: the
 * majority may have a new leader, and node-redis tries the next Sentinel only after an error.
 */
function describeMaster(node: NodeContext, name: string): Reply | null {
  const { master, replicas, hasLeader, isMasterDown, isInMinority, quorum } = topologyOf(node);
  if (!master || (isInMinority && !hasLeader)) return null;
  const kind = hasLeader ? 'master' : 'master,failover_in_progress';
  return toMap({
    ...describeNode(node, { ...master, isDown: isMasterDown }, kind),
    name,
    'role-reported': 'master',
    'config-epoch': node.replica.raftState.currentTerm,
    'num-slaves': replicas.length,
    'num-other-sentinels': replicas.length,
    quorum,
  });
}

function followers({ node }: CommandContext): Reply {
  const { master, replicas, hasLeader, isMasterDown } = topologyOf(node);
  return arrayReply(
    replicas.map((member) =>
      toMap({
        ...describeNode(node, member, 'slave'),
        'role-reported': 'slave',
        'master-link-status': hasLeader && !isMasterDown && !member.isDown ? 'ok' : 'err',
        ...(master && { 'master-host': master.address.host, 'master-port': master.address.port }),
        'slave-priority': member.isVoter ? voterPriority : 0,
        'slave-repl-offset': member.offset,
      }),
    ),
  );
}

function otherSentinels({ node }: CommandContext): Reply {
  const others = topologyOf(node).members.filter(({ isSelf }) => !isSelf);
  return arrayReply(others.map((member) => toMap(describeNode(node, member, 'sentinel'))));
}

function checkQuorum({ node }: CommandContext): Reply {
  const { votersUp, quorum, hasLeader } = topologyOf(node);
  const usable = `${votersUp} usable Sentinels.`;
  if (votersUp < quorum) {
    return errorReply(
      `NOQUORUM ${usable} Not enough available Sentinels to reach the specified quorum for this master. ` +
        'Not enough available Sentinels to reach the majority and authorize a failover',
    );
  }
  if (!hasLeader) return errorReply('NOQUORUM there is no leader');
  return { type: 'simple', text: `OK ${usable} Quorum and failover authorization can be reached` };
}

/**
 * Returns the leader's address. During an election it returns the last leader's, as Sentinel does; otherwise ioredis
 * keeps asking, and closes permanently if `+switch-master` arrives meanwhile. Returns nil instead if this node was that
 * last leader, or is in a minority.
 */
function masterAddress({ node }: CommandContext): Reply {
  const { master, hasLeader, isInMinority } = topologyOf(node);
  if (!master || master.id !== node.health.lastLeaderId) return nullArrayReply;
  if (!hasLeader && (isInMinority || master.isSelf)) return nullArrayReply;
  return arrayReply([bulkReply(master.address.host), bulkReply(String(master.address.port))]);
}

const replicas: Subcommand = {
  argCount: 1,
  help: ['<name>', 'Describes each follower as a replica.'],
  run: followers,
};

const sentinelSubcommands = withSubcommands('sentinel', {
  'get-master-addr-by-name': {
    argCount: 1,
    help: ['<name>', "Returns the leader's host and port, whatever the name."],
    run: masterAddress,
  },
  masters: {
    help: ['', 'Describes the leader once for each master name that the cluster has.'],
    run: ({ node }) =>
      arrayReply(masterNamesOf(node.settings).flatMap((name) => describeMaster(node, name) ?? [])),
  },
  master: {
    argCount: 1,
    help: ['<name>', 'Describes the leader as the master of that name.'],
    run: ({ node }, [name = '']) => describeMaster(node, name) ?? noSuchMasterReply,
  },
  replicas,
  slaves: replicas,
  sentinels: {
    argCount: 1,
    help: ['<name>', 'Describes each other member as a Sentinel.'],
    run: otherSentinels,
  },
  ckquorum: {
    argCount: 1,
    help: ['<name>', 'Checks that there is a leader, and that a majority of the voters is up.'],
    run: checkQuorum,
  },
  failover: {
    categories: ['admin'],
    argCount: 1,
    help: ['<name>', 'Transfers leadership to a follower, and replies when that is done.'],
    run: sentinelFailover,
  },
  myid: {
    help: ['', 'Returns the run ID under which the other members list this node.'],
    run: ({ node }) => bulkReply(hexIdOf(node, node.settings.id)),
  },
});

export const sentinelCommands: readonly ServerCommand[] = [
  {
    name: 'sentinel',
    since: '2.8.4',
    arity: -2,
    group: 'sentinel',
    summary: 'Answers as a Redis Sentinel would, so that its clients find the leader.',
    ...sentinelSubcommands,
  },
  {
    name: 'role',
    since: '2.8.12',
    arity: 1,
    group: 'server',
    summary:
      'Reports the leader as `master` and any other node as `slave`, with its position in the log.',
    categories: ['fast', 'admin'],
    inTransaction: 'queued',
    run: ({ node }) => roleReply(node),
  },
];
