/**
 * Implements `npm run tool -- profile --load set-50x16`, which profiles a cluster under one load.
 * With --leto it profiles a single `leto` process instead. docs/performance.md explains the output
 * and the files that it writes.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { TransportKind } from '../../src/core/control/index.ts';
import type { BenchCell } from '../../src/programs/check/bench-cell.ts';
import { Cleanups } from '../../test/helpers/resources.ts';
import { jobCountDefault } from '../../test/product/libraries/job-load.ts';
import { type ProfileLoad, type ProfileRun, Profiler } from './measure.ts';
import { profileText } from './profile-report.ts';
import { ProfiledProcess } from './profiled-process.ts';
import { whyNoSyscalls } from './syscalls.ts';

const { values } = parseArgs({
  options: {
    load: { type: 'string', default: 'set-1' },
    bytes: { type: 'string', default: '64' },
    seconds: { type: 'string', default: '3' },
    nodes: { type: 'string', default: '3' },
    transport: { type: 'string', default: 'message-port' },
    leto: { type: 'boolean', default: false },
    out: { type: 'string', default: 'profiles' },
  },
});

const leadSeconds = 2;

/**
 * Parses `bullmq`, or a load such as `set-50x16`, which means SET from 50 clients with 16 commands
 * per pipeline.
 */
function readLoad(text: string): ProfileLoad {
  if (text === 'bullmq') return { jobCount: jobCountDefault };
  const [, op, clients, pipeline = '1'] = /^(set|get)-(\d+)(?:x(\d+))?$/.exec(text) ?? [];
  if (!op) {
    process.stderr.write(
      `--load must be bullmq, or like set-1, set-50x16 or get-50, not ${text}\n`,
    );
    process.exit(2);
  }
  return {
    op: op as BenchCell['op'],
    clients: Number(clients),
    pipeline: Number(pipeline),
    valueBytes: Number(values.bytes),
  };
}

/**
 * Writes each thread's CPU profile to a file that Chrome's DevTools, VS Code and speedscope can
 * open.
 */
function writeFiles({ cpu }: ProfileRun): string {
  const folder = resolve(values.out, values.load);
  mkdirSync(folder, { recursive: true });
  for (const [thread, profile] of cpu.result) {
    const file = join(folder, thread.replace(' ', '-'));
    writeFileSync(`${file}.cpuprofile`, JSON.stringify(profile));
  }
  return folder;
}

const load = readLoad(values.load);

async function profile(cleanups: Cleanups): Promise<string> {
  const server = await ProfiledProcess.start(cleanups, {
    isLeto: values.leto,
    nodes: Number(values.nodes),
    transport: values.transport as TransportKind,
  });
  const why = whyNoSyscalls();
  const durations = { leadSeconds, seconds: Number(values.seconds) };
  const run = await new Profiler(server, load, durations).run(cleanups, why === null);
  return [
    profileText(run, server.leader),
    ...(why === null ? [] : ['', why]),
    '',
    `CPU profiles: ${writeFiles(run)}\n`,
  ].join('\n');
}

const cleanups = new Cleanups();
try {
  process.stdout.write(await profile(cleanups));
} finally {
  await cleanups.run();
}
