/** Implements the `bench` subcommand. The measuring itself is in src/programs/check. */

import { cpus } from 'node:os';
import { type Command, Option } from 'commander';
import {
  type Address,
  nodesMax,
  parseAddress,
  transportKinds,
} from '../../../../core/control/index.ts';
import {
  benchKeys,
  checkHarmless,
  deleteKeys,
  leftKeysText,
  newKeyPrefix,
  plainKeyPrefix,
  runBench,
  untilFirstWrite,
} from '../../../check/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError, printJson } from '../../shell/output.ts';
import { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { parserOf, readSeconds, readWhole } from '../option-values.ts';
import { startMeasuredCluster } from '../start-local-cluster.ts';
import { type GlobalOptions, globalOptionsOf } from '../verbs/verb.ts';
import { type BenchReport, benchText } from './bench-report.ts';
import { ProgressBar } from './progress-bar.ts';
import { SavedFigures } from './saved-figures.ts';

interface BenchFlags {
  readonly seconds: number;
  readonly rounds: number;
  readonly nodes: number;
  readonly transport: 'message-port' | 'tcp';
  readonly against?: Address;
  readonly save?: string;
}

const secondsMin = 0.1;
const secondsMax = 60;
/** The smallest cluster that keeps working when the benchmark kills its leader. */
const nodesMin = 3;
const roundsMax = 99;

export function defineBench(verb: Command): void {
  verb
    .option(
      '--seconds <count>',
      'how long each of the 16 loads lasts in a round',
      readSeconds(secondsMin, secondsMax),
      1,
    )
    .option(
      '--rounds <count>',
      'how many times each load is measured; the median is reported',
      readWhole(1, roundsMax),
      3,
    )
    .option(
      '--against <host:port>',
      'a Redis server to compare with, under the same load',
      parserOf({ read: parseAddress, mustBe: 'host:port, as in 127.0.0.1:6379' }),
    )
    .option(
      '--save <file>',
      'append the figures to this file, and compare with the last ones in it',
    )
    .option('-n, --nodes <count>', 'number of nodes, 3 to 9', readWhole(nodesMin, nodesMax), 3)
    .addOption(
      new Option('--transport <kind>', 'transport between nodes')
        .choices(transportKinds)
        .default('message-port'),
    )
    .action(async (flags: BenchFlags) => {
      process.exitCode = await bench(flags, globalOptionsOf(verb));
    });
}

/** Starts a cluster, measures it and stops it; returns the exit code. */
async function bench(flags: BenchFlags, { json }: GlobalOptions): Promise<number> {
  const saved = flags.save === undefined ? null : await SavedFigures.open(flags.save);
  const shutdown = new ProcessShutdown();
  try {
    const report = await measure(flags, shutdown);
    await saved?.append(report);
    if (json) printJson(report);
    else print(benchText(report, saved?.latest ?? null));
    return exitCodes.done;
  } catch (error) {
    if (!shutdown.signal.aborted) throw error;
    printError('stopped before all measurements were done');
    return exitCodes.failed;
  } finally {
    await saved?.close();
    await shutdown.stop();
    shutdown.dispose();
  }
}

async function measure(
  { seconds: secondsPerCell, rounds, nodes, transport, against }: BenchFlags,
  shutdown: ProcessShutdown,
): Promise<BenchReport> {
  const cluster = await startMeasuredCluster({ name: 'bench', nodes, transport }, shutdown);
  await untilFirstWrite(cluster, shutdown.signal);
  // The time from process start to the first write: performance.now() is 0 when the process starts.
  const firstWriteMs = Math.round(performance.now());
  const idleBytes = process.memoryUsage.rss();
  const keyPrefix = against ? newKeyPrefix('bench') : plainKeyPrefix;
  if (against) await checkHarmless(against, keyPrefix);
  const bar = new ProgressBar(process.stderr);
  const observe = bar.show.bind(bar);
  try {
    const options = { secondsPerCell, rounds, against: against ?? null, keyPrefix };
    const run = await runBench(cluster, options, shutdown.signal, observe);
    const memory = { idleBytes, loadedBytes: process.memoryUsage.rss() };
    const at = new Date().toISOString();
    const settings = { at, machine: machine(), nodes, transport, secondsPerCell, rounds };
    return { ...settings, ...run, memory, firstWriteMs };
  } finally {
    bar.end();
    if (against) {
      await deleteKeys(async () => against, benchKeys(keyPrefix)).catch((error) =>
        printError(leftKeysText(keyPrefix, error)),
      );
    }
  }
}

function machine(): BenchReport['machine'] {
  const [first, ...others] = cpus();
  return {
    cores: 1 + others.length,
    cpu: first?.model.trim() ?? 'unknown',
    node: process.version,
  };
}
