/**
 * The servers in the failover table: our nodes in each follower mode, Redis with Sentinel, and
 * Redis Cluster.
 */

import { spawn } from 'node:child_process';
import { type StartOptions, startCluster } from '../../../../src/programs/library/index.ts';
import { until } from '../../../helpers/leto.ts';
import { reservePorts } from '../../../helpers/ports.ts';
import {
  atEnd,
  type CleanupScope,
  endWithTest,
  temporaryFolder,
} from '../../../helpers/resources.ts';
import { redisCli } from '../../../helpers/tools.ts';
import type { ClientMode } from './client-rows.ts';

export const tableFaults = ['kill', 'pause', 'isolate', 'dead follower'] as const;
export type TableFault = (typeof tableFaults)[number];

interface FaultyServers {
  /** The ports that clients connect to. See `ClientTask`. */
  readonly ports: readonly number[];
  /** Injects the fault, and resolves with the master's port once the fault has taken effect. The fault is never undone. */
  inject(fault: TableFault): Promise<number>;
}

export interface Setup {
  readonly server: 'leto-cluster' | 'Redis';
  readonly mode: ClientMode;
  readonly faults: readonly TableFault[];
  start(t: CleanupScope): Promise<FaultyServers>;
}

const failureTimeoutMs = 1000;
/** Four clusters run at the same time, and frequent heartbeats would keep a small machine busy. */
const heartbeatMs = 250;

async function startEngine(t: CleanupScope, options: StartOptions): Promise<FaultyServers> {
  const electionTimeoutMs = [failureTimeoutMs, 2 * failureTimeoutMs] as const;
  const timing = { electionTimeoutMs, ...(options.engine ? {} : { heartbeatMs }) };
  // The table compares clients, so both servers notice a dead leader only by its silence, and Sentinel ends connections.
  const plain = { failover: 'timeout', keepConnections: false } as const;
  const cluster = await endWithTest(t, startCluster({ ...plain, ...options, ...timing }));
  const old = await cluster.leader();
  const ids = cluster.status().nodes.map(({ id }) => id);
  const order = [old.id, ...ids.filter((id) => id !== old.id)];
  return {
    ports: order.map((id) => cluster.sentinels[ids.indexOf(id)]?.port ?? 0),
    inject: async (fault) => {
      if (fault === 'dead follower') {
        await cluster.node(order[2] ?? '').kill();
        return old.port;
      }
      await (fault === 'isolate' ? cluster.isolate(old.id) : old[fault]());
      return (await cluster.waitForLeader({ not: old })).port;
    },
  };
}

/**
 * Starts a Redis Cluster in which one master has two replicas and all but two slots. Two more
 * masters own one slot each, because a failover needs them as voters.
 */
async function startRedisCluster(t: CleanupScope): Promise<FaultyServers> {
  const slots = [['2', '16383'], null, null, ['0', '0'], ['1', '1']];
  const first = await reservePorts(2 * slots.length);
  const ports = slots.map((_, at) => first + at);
  const processes = ports.map((port) => {
    const flags =
      `--bind 127.0.0.1 --port ${port} --cluster-enabled yes --cluster-port ${port + slots.length} ` +
      `--cluster-node-timeout ${failureTimeoutMs} --repl-diskless-sync no`;
    const cwd = temporaryFolder(t);
    const child = endWithTest(t, spawn('redis-server', flags.split(' '), { cwd, stdio: 'ignore' }));
    atEnd(t, () => child.kill('SIGCONT'));
    return child;
  });
  const says = (port: number, line: string, pattern: RegExp) =>
    until(async () => pattern.test(await redisCli(port, ...line.split(' ')).catch(() => '')));
  for (const [at, port] of ports.entries()) {
    await says(port, `cluster meet 127.0.0.1 ${first} ${first + slots.length}`, /^OK/);
    if (slots[at]) await redisCli(port, 'cluster', 'addslotsrange', ...slots[at]);
  }
  const replicas = [first + 1, first + 2];
  const masterId = await redisCli(first, 'cluster', 'myid');
  for (const port of replicas) await says(port, `cluster replicate ${masterId}`, /^OK/);
  await says(first, 'role', new RegExp(replicas.map((port) => `(?=.*${port})`).join(''), 's'));
  // Write one key, because CLUSTER SLOTS omits replicas that have not replicated anything yet.
  await says(first, 'set ready 1', /^OK/);
  for (const port of ports) {
    await says(
      port,
      'cluster slots',
      new RegExp(replicas.map((at) => `(?=.*\\n${at}\\n)`).join(''), 's'),
    );
    await says(port, 'cluster info', /cluster_state:ok/);
  }
  return {
    ports,
    inject: async (fault) => {
      processes[fault === 'dead follower' ? 2 : 0]?.kill(fault === 'pause' ? 'SIGSTOP' : 'SIGKILL');
      let master = fault === 'dead follower' ? first : 0;
      await until(async () => {
        for (const port of replicas.filter(() => master === 0))
          if ((await redisCli(port, 'role')).startsWith('master')) master = port;
        return master !== 0;
      });
      return master;
    },
  };
}

function onEngine(server: Setup['server'], mode: ClientMode, options: StartOptions): Setup {
  return { server, mode, faults: tableFaults, start: (t) => startEngine(t, options) };
}

/**
 * The combinations of server and client mode to test. Redis has no `plain` setup, because its replicas do not forward
 * writes. Redis Cluster has no isolation fault, because that would need a firewall.
 */
export const setups: readonly Setup[] = [
  onEngine('leto-cluster', 'Sentinel', { follower: 'readonly' }),
  onEngine('Redis', 'Sentinel', { engine: 'sentinel' }),
  onEngine('leto-cluster', 'Cluster', { follower: 'moved' }),
  {
    server: 'Redis',
    mode: 'Cluster',
    faults: ['kill', 'pause', 'dead follower'],
    start: startRedisCluster,
  },
  onEngine('leto-cluster', 'plain', { follower: 'proxy' }),
];
