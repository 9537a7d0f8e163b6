/** The configuration of a node's server and Sentinel. Both rewrite their files, so these are only written once. */

import { createHash } from 'node:crypto';
import type { KeeperPlan, NodeId } from '../../core/control/index.js';

export const redisHost = '127.0.0.1';

/** A node, with the ports that it has got. */
export type RedisMember = KeeperPlan['nodes'][number];

/** The names of the two programs of a node, and of their files. */
export type Part = 'server' | 'sentinel';

/** Relative to the node's folder, because the path of a socket has at most 103 bytes. */
export function socketNameOf(part: Part): string {
  return `${part}.sock`;
}

export function sentinelIdOf(id: NodeId): string {
  return createHash('sha1').update(id).digest('hex');
}

/** A promotion is noticed by an INFO that is sent once a second, and must fit in. */
const failoverTimeoutMs = 2000;

/**
 * Sentinel's periods, in milliseconds. It forgets them at a restart. A replica whose INFO is older than five pings is
 * not promoted, and other Sentinels take a promotion back that is not announced within four publish periods. So
 * these two must not be shorter.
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

/** Only the relay reaches a program, so that no link escapes a cut. */
function common(part: Part): string[] {
  return ['port 0', `unixsocket ${socketNameOf(part)}`, 'unixsocketperm 700', 'logfile ""'];
}

/** Redis syncs every write before it answers, as we do. What it loses is therefore lost by replication alone. */
export function serverConfig(own: RedisMember, master: RedisMember): string[] {
  return [
    ...common('server'),
    `replica-announce-ip ${redisHost}`,
    `replica-announce-port ${own.port}`,
    'appendonly yes',
    'appendfsync always',
    'save ""',
    'hz 100',
    // After a diskless sync, a replica says that it is up before it gets any write.
    'repl-diskless-sync no',
    'enable-debug-command local',
    ...(own === master ? [] : [`replicaof ${redisHost} ${master.port}`]),
  ];
}

/** It knows all others from the start, so that nothing waits for their discovery. */
export function sentinelConfig(
  own: RedisMember,
  [master = own, ...replicas]: readonly RedisMember[],
  name: string,
): string[] {
  const all = [master, ...replicas];
  const quorum = Math.floor(all.length / 2) + 1;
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
