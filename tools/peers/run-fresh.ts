/**
 * Takes one measurement in a new process, and prints its figures as JSON. The process's startup is
 * measured too, so it loads only what its job needs. It imports the built package, as a
 * user would.
 */

import type * as Library from '../../src/programs/library/index.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { memoryMiB, processTree } from './usage.ts';

export interface FreshJob {
  readonly task: keyof typeof tasks;
  /** `timeout` and `fast` both mean leto-cluster, with that value of its `failover` option. */
  readonly system: 'timeout' | 'fast' | 'sentinel' | 'etcd';
  readonly libraryUrl: string;
  readonly flush?: boolean;
  readonly nodes: number;
  readonly transport: 'message-port' | 'tcp';
  /** An empty folder and the first of six free ports, for systems that do not choose their own. */
  readonly folder: string;
  readonly port: number;
}

const tasks = { start, floor, test, failover, explore };
const job: FreshJob = JSON.parse(process.argv[2] ?? '');
const writesBeforeKill = 100;
const writesAfterKill = 20;
const exploredCommands = 10;

function importLibrary(): Promise<typeof Library> {
  return import(job.libraryUrl);
}

function optionsOf({ system, nodes, transport, flush = false }: FreshJob): Library.StartOptions {
  // The timeouts of `up`, which are comparable to etcd's, and a Sentinel that disconnects clients as usual.
  const shared = { electionTimeoutMs: [300, 600], keepConnections: false } as const;
  if (system === 'sentinel') return { ...shared, engine: 'sentinel' };
  return {
    ...shared,
    nodes,
    transport,
    flush,
    follower: 'error',
    failover: system === 'fast' ? 'fast' : 'timeout',
  };
}

async function startStore(): Promise<ReplicatedStore> {
  if (job.system === 'etcd') return (await import('./etcd.ts')).startEtcd(job.folder, job.port);
  const cluster = await (await importLibrary()).startCluster(optionsOf(job));
  const client = cluster.client();
  return {
    write: (key, value) => client.set(key, value),
    read: (key) => client.get(key),
    killLeader: () => cluster.kill('leader'),
    close: () => cluster.close(),
  };
}

async function timeStart(begin: () => Promise<{ close(): Promise<unknown> }>) {
  const [beganMs, beganCpu] = [performance.now(), process.cpuUsage()];
  const started = await begin();
  const readyMs = performance.now() - beganMs;
  const { user, system } = process.cpuUsage(beganCpu);
  const memory = process.memoryUsage.rss() / 2 ** 20;
  await started.close();
  return { readyMs, cpuMs: (user + system) / 1000, memoryMiB: memory };
}

async function start(): Promise<object> {
  const beganMs = performance.now();
  const { startCluster } = await importLibrary();
  const importMs = performance.now() - beganMs;
  const figures = await timeStart(() => startCluster(optionsOf(job)));
  return { ...figures, loadedMs: importMs + figures.readyMs };
}

async function floor(): Promise<object> {
  const { startBareThreads } = await import('./bare-threads.ts');
  return timeStart(() => startBareThreads(job.nodes, job.folder));
}

async function test(): Promise<object> {
  const peaksMiB = new Map<number, number>();
  const notePeaks = () => {
    for (const pid of processTree(process.pid)) {
      peaksMiB.set(pid, memoryMiB(pid, 'VmHWM') || (peaksMiB.get(pid) ?? 0));
    }
  };
  const beganMs = performance.now();
  const store = await startStore();
  await store.write('before', '1');
  const firstWriteMs = performance.now() - beganMs;
  notePeaks();
  const killedMs = performance.now();
  await store.killLeader();
  await store.write('after', '2');
  const failoverMs = performance.now() - killedMs;
  const values = `${await store.read('before')} ${await store.read('after')}`;
  // Redis Sentinel is exempt from this check, because it does not promise that an acknowledged write survives a
  // failover.
  if (values !== '1 2' && job.system !== 'sentinel') throw new Error(`the test read ${values}`);
  notePeaks();
  await store.close();
  const peakMiB = [...peaksMiB.values()].reduce((sum, peak) => sum + peak, 0);
  return { firstWriteMs, failoverMs, peakMiB: peakMiB || undefined };
}

async function failover(): Promise<object> {
  const store = await startStore();
  const write = () => store.write('key', String(Math.random()));
  for (let count = 0; count < writesBeforeKill; count += 1) await write();
  let lastMs = performance.now();
  let gapMs = 0;
  let isKilled = false;
  const killing = store.killLeader().then(() => {
    isKilled = true;
  });
  for (let count = 0; count < writesAfterKill; count += isKilled ? 1 : 0) {
    await write();
    gapMs = Math.max(gapMs, performance.now() - lastMs);
    lastMs = performance.now();
  }
  await killing;
  await store.close();
  return { gapMs };
}

/** The cluster, the exploration and the client all have their default options. */
async function explore(): Promise<object> {
  const { Redis } = await import('ioredis');
  await using cluster = await (await importLibrary()).startCluster();
  const beganMs = performance.now();
  const { runs } = await cluster.explore(async ({ url, underFaults }) => {
    using clients = new DisposableStack();
    const redis = clients.adopt(new Redis(url), (client) => client.disconnect());
    await redis.on('error', () => {}).ping();
    await underFaults(async () => {
      for (let at = 0; at < exploredCommands; at += 1) await redis.set(`key:${at}`, at);
    });
  });
  return { exploreMs: performance.now() - beganMs, runs };
}

process.stdout.write(JSON.stringify(await tasks[job.task]()));
