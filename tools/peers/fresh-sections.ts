/**
 * The sections of `bench:peers` that take each measurement in a new Node process (run-fresh.ts).
 * docs/performance.md describes their methods.
 */

import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { reservePorts } from '../../test/helpers/ports.ts';
import { thisBuild } from './builds.ts';
import { endProcess, launch, newFolder, removeFolder } from './processes.ts';
import type { FreshJob } from './run-fresh.ts';
import type { PeerSettings } from './settings.ts';
import { comparison, inRounds, namesOf } from './tables.ts';
import { endedChildrenCpuMs } from './usage.ts';

const script = fileURLToPath(new URL('run-fresh.ts', import.meta.url));
const jobMsMax = 60_000;

type Work = Pick<FreshJob, 'task' | 'system' | 'flush'>;
type Job = Work & Pick<FreshJob, 'libraryUrl'> & { readonly name: string };

function jobsOfBuilds({ builds }: PeerSettings, work: Work): Job[] {
  return builds.map(({ name, libraryUrl }) => ({ ...work, name, libraryUrl }));
}

function jobOfPeer(name: string, work: Work): Job {
  return { ...work, name, libraryUrl: thisBuild.libraryUrl };
}

/**
 * Returns the figures that the job prints, plus the wall time and CPU time of its whole process.
 */
async function runFresh({ name, ...work }: Job, { nodes, transport }: PeerSettings) {
  const folder = newFolder();
  const job = { ...work, nodes, transport, folder, port: await reservePorts(6) };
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
  if (code !== 0 || !printed) throw new Error(`the task ${work.task} failed for ${name}`);
  return { ...JSON.parse(printed), wholeMs, wholeCpuMs } as Record<string, number>;
}

/** Runs the jobs in turns. Returns a function that looks up a figure for some of them, by job and round. */
async function runJobs(jobs: readonly Job[], settings: PeerSettings) {
  const figure = await inRounds(settings.rounds ?? 15, jobs, (job) => runFresh(job, settings));
  return (name: string, of: readonly Job[]) =>
    of.map((job) => figure(name)[jobs.indexOf(job)] ?? []);
}

export async function startSection(settings: PeerSettings): Promise<string> {
  const ours = jobsOfBuilds(settings, { task: 'start', system: 'timeout' });
  const floor = jobOfPeer('bare threads', { task: 'floor', system: 'timeout' });
  const jobs = [...ours, floor];
  const figure = await runJobs(jobs, settings);
  return comparison('`startCluster()`', namesOf(jobs), [
    ['Time, ms', figure('readyMs', jobs)],
    ['CPU time, ms', figure('cpuMs', jobs)],
    ['Memory, MiB', figure('memoryMiB', jobs)],
    [
      'Time with the import of the library, ms',
      [...figure('loadedMs', ours), ...figure('readyMs', [floor])],
    ],
  ]);
}

export async function testSection(settings: PeerSettings): Promise<string> {
  const task = 'test';
  const peers: Job[] = [];
  if (settings.hasEtcd) peers.push(jobOfPeer('etcd', { task, system: 'etcd' }));
  if (settings.hasRedis) peers.push(jobOfPeer('Sentinel', { task, system: 'sentinel' }));
  const jobs = [...jobsOfBuilds(settings, { task, system: 'fast' }), ...peers];
  const flushing = jobsOfBuilds(settings, { task, system: 'fast', flush: true });
  const figure = await runJobs([...flushing, ...jobs], settings);
  return comparison('Start, write, kill, write, read, exit', namesOf(jobs), [
    ['Whole process, ms', figure('wholeMs', jobs)],
    ['Whole process with `flush: true`, ms', figure('wholeMs', [...flushing, ...peers])],
    ['Until the first write, ms', figure('firstWriteMs', jobs)],
    ['From the kill to the next write, ms', figure('failoverMs', jobs)],
    ['CPU time, ms', figure('wholeCpuMs', jobs)],
    ['Peak memory, MiB', figure('peakMiB', jobs)],
  ]);
}

export async function failoverSection(settings: PeerSettings): Promise<string> {
  const work = { task: 'failover', flush: true } as const;
  const peers = settings.hasEtcd ? [jobOfPeer('etcd', { ...work, system: 'etcd' })] : [];
  const jobs = [...jobsOfBuilds(settings, { ...work, system: 'timeout' }), ...peers];
  const fast = jobsOfBuilds(settings, { ...work, system: 'fast' });
  const figure = await runJobs([...fast, ...jobs], settings);
  return comparison('Longest gap between writes, ms', namesOf(jobs), [
    ["`failover: 'timeout'`", figure('gapMs', jobs)],
    ["`failover: 'fast'`", figure('gapMs', [...fast, ...peers])],
  ]);
}

/** No peer can do this, and a baseline may lack it. */
export async function exploreSection(settings: PeerSettings): Promise<string> {
  const jobs = [jobOfPeer(thisBuild.name, { task: 'explore', system: 'fast' })];
  const figure = await runJobs(jobs, { ...settings, rounds: settings.rounds ?? 3 });
  return comparison('`explore()` of ten commands', namesOf(jobs), [
    ['Time, ms', figure('exploreMs', jobs)],
    ['Runs', figure('runs', jobs)],
  ]);
}
