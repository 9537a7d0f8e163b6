/**
 * The sections of `bench:peers` that take each measurement in a new Node process (run-fresh.ts).
 * docs/performance.md describes their methods.
 */

import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { reservePorts } from '../../test/helpers/ports.js';
import { endProcess, launch, newFolder, removeFolder } from './processes.js';
import type { FreshJob } from './run-fresh.js';
import type { PeerSettings } from './settings.js';
import { comparison, inRounds } from './tables.js';
import { endedChildrenCpuMs } from './usage.js';

const script = fileURLToPath(new URL('run-fresh.js', import.meta.url));
const jobMsMax = 60_000;

type Job = Pick<FreshJob, 'task' | 'system' | 'flush'>;

/**
 * Returns the figures that the job prints, plus the wall time and CPU time of its whole process.
 */
async function runFresh({ task, system, flush }: Job, { nodes, transport }: PeerSettings) {
  const folder = newFolder();
  const job = { task, system, flush, nodes, transport, folder, port: await reservePorts(6) };
  const began = { ms: performance.now(), cpuMs: endedChildrenCpuMs() };
  const child = launch([process.execPath, script, JSON.stringify(job)], 'pipe');
  const timer = setTimeout(() => endProcess(child, 'SIGKILL'), jobMsMax);
  const [[code], printed] = await Promise.all([
    once(child, 'exit'),
    child.stdout && text(child.stdout),
  ]);
  const wholeMs = performance.now() - began.ms;
  const wholeCpuMs = endedChildrenCpuMs() - began.cpuMs;
  clearTimeout(timer);
  removeFolder(folder);
  if (code !== 0 || !printed) throw new Error(`the task ${task} failed for the system ${system}`);
  return { ...JSON.parse(printed), wholeMs, wholeCpuMs } as Record<string, number>;
}

function runJobs(jobs: readonly Job[], settings: PeerSettings, rounds = 5) {
  return inRounds(settings.rounds ?? rounds, jobs, (job) => runFresh(job, settings));
}

export async function startSection(settings: PeerSettings): Promise<string> {
  const jobs = (['start', 'floor'] as const).map((task) => ({ task, system: 'timeout' as const }));
  const figure = await runJobs(jobs, settings);
  const [oursLoaded = []] = figure('loadedMs');
  const [, floor = []] = figure('readyMs');
  return comparison(
    'Until ready',
    ['`startCluster()`', 'bare threads'],
    [
      ['Time, ms', figure('readyMs')],
      ['CPU time, ms', figure('cpuMs')],
      ['Memory, MiB', figure('memoryMiB')],
      ['Time with the import of the library, ms', [oursLoaded, floor]],
    ],
  );
}

export async function testSection(settings: PeerSettings): Promise<string> {
  const systems = new Map<Job['system'], string>([['fast', 'leto-cluster']]);
  if (settings.hasEtcd) systems.set('etcd', 'etcd');
  if (settings.hasRedis) systems.set('sentinel', 'Sentinel');
  const jobs = [...systems.keys()].map((system) => ({ task: 'test' as const, system }));
  const all = await runJobs([{ task: 'test', system: 'fast', flush: true }, ...jobs], settings, 15);
  const figure = (name: string) => all(name).slice(1);
  const [flushing = [], , ...peers] = all('wholeMs');
  return comparison(
    'Start, write, kill, write, read, exit',
    [...systems.values()],
    [
      ['Whole process, ms', figure('wholeMs')],
      ['Whole process with `flush: true`, ms', [flushing, ...peers]],
      ['Until the first write, ms', figure('firstWriteMs')],
      ['From the kill to the next write, ms', figure('failoverMs')],
      ['CPU time, ms', figure('wholeCpuMs')],
      ['Peak memory, MiB', figure('peakMiB')],
    ],
  );
}

export async function failoverSection(settings: PeerSettings): Promise<string> {
  const peers = settings.hasEtcd ? (['etcd'] as const) : [];
  const systems = ['timeout', 'fast', ...peers] as const;
  const jobs = systems.map((system) => ({ task: 'failover' as const, system, flush: true }));
  const [timeout = [], fast = [], ...others] = (await runJobs(jobs, settings))('gapMs');
  return comparison(
    'Longest gap between writes, ms',
    ['leto-cluster', ...peers],
    [
      ['Default', [timeout, ...others]],
      ["`failover: 'fast'`", [fast, ...others]],
    ],
  );
}
