/** The section of `bench:peers` that runs BullMQ. docs/performance.md describes its method. */

import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { endProcess, launch } from './processes.ts';
import type { JobRun } from './run-jobs.ts';
import { givenServers, type OwnServer, ownSystems, type RespServer } from './servers.ts';
import type { PeerSettings } from './settings.ts';
import { comparison, inRounds, namesOf } from './tables.ts';

const script = fileURLToPath(new URL('run-jobs.ts', import.meta.url));
const runMsMax = 120_000;

/** Resolves with the jobs per second. BullMQ runs in a new process, so that it is equally cold for every server. */
async function runJobs(server: RespServer, settings: PeerSettings, cleansUp: boolean) {
  const address = await server.leader();
  const run: JobRun = {
    address,
    jobCountMax: Math.min(...settings.keys),
    keyPrefix: settings.keyPrefix,
    cleansUp,
  };
  const child = launch([process.execPath, script, JSON.stringify(run)], 'pipe');
  const timer = setTimeout(() => endProcess(child, 'SIGKILL'), runMsMax);
  const [[code], printed] = await Promise.all([
    once(child, 'exit'),
    child.stdout && text(child.stdout),
  ]);
  clearTimeout(timer);
  if (code !== 0) throw new Error(`${server.name} did not complete the jobs of BullMQ`);
  return Number(printed);
}

async function measureOwn(server: OwnServer, settings: PeerSettings) {
  const beganCpuMs = server.cpuMs();
  const perSecond = await runJobs(server, settings, false);
  const cpuMs = server.cpuMs() - beganCpuMs;
  await server.close();
  return { perSecond, cpuMs };
}

/**
 * Measures a server passed with `--against`. If it lacks scripts or streams, the table shows
 * dashes.
 */
async function measureGiven(server: RespServer, settings: PeerSettings) {
  const perSecond = await runJobs(server, settings, true).catch((error: Error) => {
    process.stderr.write(`${error.message}\n`);
    return Number.NaN;
  });
  return { perSecond, cpuMs: Number.NaN };
}

export async function jobSection(settings: PeerSettings): Promise<string> {
  const systems = ownSystems(settings).map(({ name, start }) => ({
    name,
    measure: async () => measureOwn(await start(), settings),
  }));
  for (const server of givenServers(settings))
    systems.push({ name: server.name, measure: () => measureGiven(server, settings) });
  const figure = await inRounds(settings.rounds ?? 3, systems, ({ measure }) => measure());
  return comparison('A bulk of jobs, and one worker', namesOf(systems), [
    ['Jobs per second', figure('perSecond')],
    ['CPU time of the server, ms', figure('cpuMs')],
  ]);
}
