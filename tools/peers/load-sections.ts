/**
 * The sections of `bench:peers` that send load to running servers. docs/performance.md describes
 * their methods.
 */

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { integerIn } from '../../src/node/client/index.js';
import { type Build, thisBuild } from './builds.js';
import { givenServers, type OwnServer, type RespServer, startOurs, startRedis } from './servers.js';
import type { PeerSettings } from './settings.js';
import { comparison, type FigureRow, formatFigure, inRounds, namesOf } from './tables.js';

/** Finding a server's leader with `leader()` writes one extra key, which must be subtracted from key counts. */
const probeKeys = 1;
const alone = { clients: 1, pipeline: 1 };
const pipelined = { clients: 50, pipeline: 16 };
const shapes = [alone, { clients: 50, pipeline: 1 }, pipelined, { clients: 200, pipeline: 64 }];

function smallSets({ keys }: PeerSettings) {
  return { op: 'set', valueBytes: 64, keys: Math.min(10_000, ...keys) } as const;
}

/**
 * Runs `measure` on a new cluster of each build and a new redis-server. After an error, they are killed when this
 * process exits.
 */
async function withServers<Result>(
  settings: PeerSettings,
  measure: (servers: readonly OwnServer[]) => Promise<Result>,
): Promise<Result> {
  const servers: OwnServer[] = [];
  for (const build of settings.builds) servers.push(await startOurs(build, settings));
  servers.push(...(await startRedis(settings)));
  const result = await measure(servers);
  for (const server of servers) await server.close();
  return result;
}

/**
 * Warms up by a number of commands, not by time. V8 optimizes after a number of calls, so a fixed
 * time would leave a slow machine cold. A single client uses different code paths than many clients
 * do, and needs about 4,000 commands.
 */
async function warmUp(
  server: RespServer,
  op: 'set' | 'get',
  settings: PeerSettings,
): Promise<void> {
  const load = { ...smallSets(settings), op };
  await server.load({ ...load, ...pipelined, count: 2 * load.keys });
  await server.load({ ...load, ...alone, count: load.keys / 2 });
}

export async function firstSection(settings: PeerSettings): Promise<string> {
  const load = { ...smallSets(settings), ...alone, count: Math.min(1000, ...settings.keys) };
  const redis = await startRedis(settings);
  const peers = [...redis, ...givenServers(settings)];
  // Warming up the other servers also warms up the load generator, so that its own startup does not slow the
  // measurement of a cold cluster.
  for (const peer of peers) await warmUp(peer, 'set', settings);
  const cold = (build: Build) => async () => {
    const cluster = await startOurs(build, settings);
    return cluster.load(load).finally(() => cluster.close());
  };
  const warm = async () => {
    const cluster = await startOurs(thisBuild, settings);
    await warmUp(cluster, 'set', settings);
    return cluster.load(load).finally(() => cluster.close());
  };
  const steps = [...settings.builds.map(cold), warm, ...peers.map((peer) => () => peer.load(load))];
  const figure = await inRounds(settings.rounds ?? 3, steps, (step) => step());
  for (const server of redis) await server.close();
  return comparison(
    `The first ${formatFigure(load.count)} SETs of one client`,
    [...namesOf(settings.builds), 'warm cluster', ...namesOf(peers)],
    [
      ['SETs per second', figure('perSecond')],
      ['p99, ms', figure('p99Ms')],
    ],
  );
}

export function throughputSection(settings: PeerSettings): Promise<string> {
  const { rounds = 3, seconds } = settings;
  const small = smallSets(settings);
  const kinds = (['set', 'get'] as const).flatMap((op) =>
    [64, 1024].map((valueBytes) => ({ op, valueBytes, keys: small.keys, seconds })),
  );
  return withServers(settings, async (own) => {
    const servers = [...own, ...givenServers(settings)];
    const rates: FigureRow[] = [];
    const latencies: FigureRow[] = [];
    for (const kind of kinds) {
      for (const server of servers) {
        await server.fill(kind.keys, kind.valueBytes);
        if (kind.valueBytes === small.valueBytes) await warmUp(server, kind.op, settings);
      }
      for (const shape of shapes) {
        const label = `${kind.op.toUpperCase()} ${kind.valueBytes} B, ${shape.clients} x ${shape.pipeline}`;
        const figure = await inRounds(rounds, servers, (each) => each.load({ ...kind, ...shape }));
        rates.push([label, figure('perSecond')]);
        latencies.push([label, figure('p99Ms')]);
      }
    }
    const names = namesOf(servers);
    return `${comparison('Requests per second', names, rates)}\n${comparison('p99, ms', names, latencies)}`;
  });
}

export async function restartSection(settings: PeerSettings): Promise<string> {
  const tables: string[] = [];
  for (const keys of settings.keys) {
    tables.push(await withServers(settings, (servers) => restartTable(servers, keys, settings)));
  }
  return tables.join('\n');
}

async function restartTable(
  servers: readonly OwnServer[],
  keys: number,
  settings: PeerSettings,
): Promise<string> {
  const { rounds = 3, seconds } = settings;
  const load = { ...smallSets(settings), ...pipelined, keys };
  for (const server of servers) await server.fill(keys, load.valueBytes);
  const loaded = await inRounds(rounds, servers, async (server) => {
    const { perSecond } = await server.load({ ...load, seconds: 2 * seconds });
    return { perSecond, memoryMiB: server.memoryMiB(), diskMiB: server.diskMiB() };
  });
  const restarted = await inRounds(rounds, servers, async (server) => {
    // Write before each restart. Otherwise only the first restart would have log entries to replay.
    await server.load({ ...load, seconds: seconds / 2 });
    const times = await server.restart();
    const found = integerIn(await server.ask('DBSIZE')) - probeKeys;
    if (found !== keys) throw new Error(`${server.name} restarted with ${found} of ${keys} keys`);
    return { ...times, memoryMiB: server.memoryMiB() };
  });
  return comparison(`${formatFigure(keys)} keys`, namesOf(servers), [
    ['SETs per second, 50 x 16', loaded('perSecond')],
    ['Memory under that load, MiB', loaded('memoryMiB')],
    ['Disk, MiB', loaded('diskMiB')],
    ['Graceful stop, ms', restarted('stopMs')],
    ['Restart, ms', restarted('startMs')],
    ['Memory after the restart, MiB', restarted('memoryMiB')],
  ]);
}

/**
 * Measures memory after a large value is set and deleted. It runs only one round, because most of
 * its time is spent waiting.
 */
export function valueSection(settings: PeerSettings): Promise<string> {
  const waitSeconds = 60 * settings.seconds;
  return withServers(settings, async (servers) => {
    await sleep(1000 * settings.seconds);
    const before = servers.map((server) => server.memoryMiB());
    const value = randomBytes(64 * 2 ** 20).toString('latin1');
    for (const server of servers) {
      await server.ask('SET', 'bench:large', value);
      await server.ask('DEL', 'bench:large');
    }
    await sleep(1000 * waitSeconds);
    const after = servers.map((server) => server.memoryMiB());
    const held = after.map((mebibytes, at) => [Math.round(mebibytes - (before[at] ?? 0))]);
    return comparison('Memory, MiB', namesOf(servers), [
      ['Idle, before the SET', before.map((mebibytes) => [mebibytes])],
      ['Peak', servers.map((server) => [server.memoryMiB('VmHWM')])],
      [`Still held ${formatFigure(waitSeconds)} s after the DEL`, held],
    ]);
  });
}
