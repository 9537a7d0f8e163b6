/**
 * The sections of `bench:peers` that send load to running servers. docs/performance.md describes
 * their methods.
 */

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { integerIn } from '../../src/node/client/index.ts';
import { type Build, thisBuild } from './builds.ts';
import {
  givenServers,
  type OwnServer,
  ownSystems,
  type RespServer,
  startOurs,
  startRedis,
} from './servers.ts';
import type { PeerSettings } from './settings.ts';
import { comparison, type FigureRow, formatFigure, inRounds, namesOf, orderIn } from './tables.ts';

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
  for (const { start } of ownSystems(settings)) servers.push(await start());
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
    for (const [at, kind] of kinds.entries()) {
      for (const server of orderIn(at, servers)) {
        await server.fill(kind.keys, kind.valueBytes);
        if (kind.valueBytes === small.valueBytes) await warmUp(server, kind.op, settings);
      }
      for (const shape of shapes) {
        const label = `${kind.op.toUpperCase()} ${kind.valueBytes} B, ${shape.clients} x ${shape.pipeline}`;
        const measure = (server: RespServer) => server.load({ ...kind, ...shape });
        const figure = await inRounds(rounds, servers, measure, rates.length);
        rates.push([label, figure('perSecond')]);
        latencies.push([label, figure('p99Ms')]);
      }
    }
    const names = namesOf(servers);
    return `${comparison('Requests per second', names, rates)}\n${comparison('p99, ms', names, latencies)}`;
  });
}

export async function restartSection(settings: PeerSettings): Promise<string> {
  const systems = ownSystems(settings);
  const tables: string[] = [];
  for (const keys of settings.keys) {
    const figure = await inRounds(settings.rounds ?? 3, systems, async ({ start }) => {
      const server = await start();
      return loadAndRestart(server, keys, settings).finally(() => server.close());
    });
    tables.push(
      comparison(`${formatFigure(keys)} keys`, namesOf(systems), [
        ['SETs per second, 50 x 16', figure('perSecond')],
        ['Memory under that load, MiB', figure('loadedMiB')],
        ['Disk, MiB', figure('diskMiB')],
        ['Graceful stop, ms', figure('stopMs')],
        ['Restart, ms', figure('startMs')],
        ['Memory after the restart, MiB', figure('restartedMiB')],
      ]),
    );
  }
  return tables.join('\n');
}

/**
 * Takes one round's figures from a new server. A server that stayed up between its turns would take a snapshot once it
 * was idle, while another system is being measured.
 */
async function loadAndRestart(server: OwnServer, keys: number, settings: PeerSettings) {
  const load = { ...smallSets(settings), ...pipelined, keys, seconds: 2 * settings.seconds };
  await server.fill(keys, load.valueBytes);
  const { perSecond } = await server.load(load);
  const loaded = { perSecond, loadedMiB: server.memoryMiB(), diskMiB: server.diskMiB() };
  const times = await server.restart();
  const found = integerIn(await server.ask('DBSIZE')) - probeKeys;
  if (found !== keys) throw new Error(`${server.name} restarted with ${found} of ${keys} keys`);
  return { ...loaded, ...times, restartedMiB: server.memoryMiB() };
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
