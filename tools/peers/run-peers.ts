/**
 * Implements `npm run bench:peers`. docs/performance.md describes the method and shows some of the
 * results.
 */

import { spawnSync } from 'node:child_process';
import { availableParallelism, cpus, loadavg, machine, tmpdir, totalmem, type } from 'node:os';
import { fileURLToPath } from 'node:url';
import { checkHarmless } from '../../src/programs/check/index.ts';
import { exploreSection, failoverSection, startSection, testSection } from './fresh-sections.ts';
import { jobSection } from './job-section.ts';
import { labSection } from './lab-section.ts';
import { firstSection, restartSection, throughputSection, valueSection } from './load-sections.ts';
import { type PeerSettings, readPeerSettings } from './settings.ts';
import { sweepSection } from './sweep-section.ts';

const sections = {
  start: ['Start', startSection],
  test: ['A whole test', testSection],
  failover: ['Failover', failoverSection],
  explore: ['An exploration', exploreSection],
  lab: ['The lab', labSection],
  first: ['The first commands', firstSection],
  throughput: ['Throughput', throughputSection],
  bullmq: ['BullMQ', jobSection],
  restart: ['Restart, disk and memory', restartSection],
  value: ['Memory after a 64 MiB value', valueSection],
  sweep: ['Every command', sweepSection],
} as const;

const cleanupScript = fileURLToPath(new URL('run-cleanup.ts', import.meta.url));

function outputOf(program: string, ...args: string[]): string {
  return spawnSync(program, args, { encoding: 'utf8' }).stdout ?? '';
}

function versionOf(program: string, ...args: string[]): string {
  return /\d+\.\d+\.\d+/.exec(outputOf(program, ...args, '--version'))?.[0] ?? 'of unknown version';
}

function preamble({ builds, hasRedis, hasEtcd, nodes, transport }: PeerSettings): string {
  const fileSystem = outputOf('df', '--output=fstype', tmpdir()).split('\n')[1] ?? 'unknown';
  const memoryGiB = Math.round(totalmem() / 2 ** 30);
  const peer = (name: string, isInstalled: boolean, debianPackage: string) =>
    isInstalled
      ? `- ${name} ${versionOf(name)}`
      : `- Skipped ${name}, which is not installed. On Debian: \`apt-get install ${debianPackage}\``;
  return [
    '## Figures\n',
    `- Command: \`${['npm run bench:peers', ...process.argv.slice(2)].join(' ').replace(' -', ' -- -')}\``,
    `- Hardware: ${availableParallelism()} cores of ${cpus()[0]?.model.trim()}, ${memoryGiB} GiB, file system ${fileSystem}`,
    `- ${type()} ${machine()}, Node.js ${process.versions.node}, load average ${loadavg()[0]?.toFixed(2)} at the start`,
    ...builds.map(
      ({ name, programFile }) =>
        `- ${name} ${versionOf(process.execPath, programFile)}, ${nodes} nodes, transport \`${transport}\``,
    ),
    peer('redis-server', hasRedis, 'redis-server'),
    peer('etcd', hasEtcd, 'etcd-server'),
  ].join('\n');
}

async function printFigures(settings: PeerSettings): Promise<void> {
  // Probe the given servers first, so that a wrong address fails now instead of minutes later.
  const { against, keyPrefix } = settings;
  for (const { address } of against) await checkHarmless(address, keyPrefix);
  // An exit handler also runs after Ctrl-C, when the load has stopped, but it cannot await anything.
  const cleanup = [cleanupScript, JSON.stringify({ against, keyPrefix })];
  if (against.length > 0)
    process.on('exit', () => spawnSync(process.execPath, cleanup, { stdio: 'inherit' }));
  process.stdout.write(`${preamble(settings)}\n`);
  for (const [name, [title, measure]] of Object.entries(sections)) {
    if (settings.only && !settings.only.includes(name)) continue;
    process.stdout.write(`\n### ${title}\n\n`);
    process.stdout.write(await measure(settings));
  }
}

try {
  await printFigures(readPeerSettings(Object.keys(sections)));
} catch (error) {
  process.stderr.write(`bench:peers: ${(error as Error).message}\n`);
  process.exit(1);
}
