/** Generates the config files of a node's Redis server and Sentinel. Written only once, because Redis rewrites them. */

import { createHash } from 'node:crypto';
import {
  type KeeperPlan,
  majority,
  type NodeId,
  redisSocketName,
} from '../../core/control/index.ts';

export const redisHost = '127.0.0.1';

/** A node's id, timeouts and assigned ports. */
export type RedisMember = KeeperPlan['nodes'][number];

/** One of a node's two processes. Also the base name of its config file and socket. */
export type Part = 'server' | 'sentinel';

/** Returns a Unix socket's path, relative to the node's folder because such paths are limited to 103 bytes. */
export function socketNameOf(part: Part): string {
  return part === 'server' ? redisSocketName : 'sentinel.sock';
}

export function sentinelIdOf(id: NodeId): string {
  return createHash('sha1').update(id).digest('hex');
}

/** Sentinel's `failover-timeout`. It must let Sentinel, which polls INFO once a second, see the replica's promotion. */
const failoverTimeoutMs = 2000;

/**
 * Returns the SENTINEL DEBUG arguments that speed up Sentinel's timers, in ms. Send them after every start. Do not
 * shorten the ping or publish period further: a replica whose INFO is older than five ping periods is not promoted, and
 * other Sentinels revert a promotion that is not announced within four publish periods.
 */
export function sentinelPeriods({ askPeriodMs }: RedisMember): string[] {
  return [
    ...['info-period', '100'],
    ...['ping-period', '250'],
    ...['publish-period', '400'],
    ...['tilt-period', '1000'],
    ...['ask-period', String(askPeriodMs)],
  ];
}

/** Listen only on a Unix socket, so that the traffic between nodes passes our TCP relay (network.ts), which can cut links. */
function common(part: Part): string[] {
  return ['port 0', `unixsocket ${socketNameOf(part)}`, 'unixsocketperm 700', 'logfile ""'];
}

/**
 * Like our nodes, Redis appends each write to its file before replying. Even without a flush, the write then survives a
 * kill, so any lost write is due to replication.
 */
export function serverConfig(
  own: RedisMember,
  master: RedisMember,
  { notifyKeyspaceEvents, flush }: KeeperPlan,
): string[] {
  return [
    ...common('server'),
    `replica-announce-ip ${redisHost}`,
    `replica-announce-port ${own.port}`,
    'appendonly yes',
    `appendfsync ${flush ? 'always' : 'no'}`,
    'save ""',
    'hz 100',
    // After a diskless sync, a replica would report its link to the master as up before it starts to receive writes.
    'repl-diskless-sync no',
    'enable-debug-command local',
    `notify-keyspace-events "${notifyKeyspaceEvents}"`,
    ...(own === master ? [] : [`replicaof ${redisHost} ${master.port}`]),
  ];
}

/**
 * In a failover, Sentinel disconnects all clients with CLIENT KILL. With `keepConnections`, it sends this harmless command
 * in place of CLIENT, and network.ts disconnects only the clients that do not come through the primary port.
 *
 * The command shares a transaction with the promotion, so Redis must queue it in any state and for any user. HELLO needs
 * neither a permission nor fresh data, and rejects its arguments only when it runs.
 */
export const clientStandIn = 'HELLO';

/** Returns a Sentinel's config lines. They list all replicas and Sentinels, so startup need not wait for discovery. */
export function sentinelConfig(
  own: RedisMember,
  [master = own, ...replicas]: readonly RedisMember[],
  { masterName: name, keepConnections }: KeeperPlan,
): string[] {
  const all = [master, ...replicas];
  const quorum = majority(all.length);
  const settings = [
    `myid ${sentinelIdOf(own.id)}`,
    `announce-ip ${redisHost}`,
    `announce-port ${own.sentinelPort}`,
    `monitor ${name} ${redisHost} ${master.port} ${quorum}`,
    `down-after-milliseconds ${name} ${own.downAfterMs}`,
    `failover-timeout ${name} ${failoverTimeoutMs}`,
    `parallel-syncs ${name} ${all.length}`,
    `config-epoch ${name} 1`,
    'current-epoch 1',
    ...(keepConnections ? [`rename-command ${name} CLIENT ${clientStandIn}`] : []),
    ...replicas.map(({ port }) => `known-replica ${name} ${redisHost} ${port}`),
    ...all
      .filter((other) => other !== own)
      .map(
        ({ id, sentinelPort }) =>
          `known-sentinel ${name} ${redisHost} ${sentinelPort} ${sentinelIdOf(id)}`,
      ),
  ];
  return [...common('sentinel'), ...settings.map((setting) => `sentinel ${setting}`)];
}
