/** Implements `stress`, which fills a new cluster and checks that its nodes agree, using src/programs/check. */

import { type Command, Option } from 'commander';
import { badOption } from '../../../../core/base/index.ts';
import { transportKinds } from '../../../../core/control/index.ts';
import { listContent } from '../../../../node/platform/index.ts';
import { runStress, type StressOptions, type StressRun } from '../../../check/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError, printJson } from '../../shell/output.ts';
import { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { readWhole } from '../option-values.ts';
import { startMeasuredCluster } from '../start-local-cluster.ts';
import { type GlobalOptions, globalOptionsOf } from '../verbs/verb.ts';
import { ProgressBar } from './progress-bar.ts';
import { stressText, toStressReport } from './stress-report.ts';

interface StressFlags extends StressOptions {
  readonly nodes: number;
  readonly transport: 'message-port' | 'tcp';
  readonly dataDir?: string;
}

const entriesMax = 1_000_000;
const clientsMax = 1000;
const batchMax = 10_000;
/** At least 3 nodes, to survive losing one. At most 8, to leave room for a replacement within the limit of 9. */
const nodesMin = 3;
const nodesMax = 8;

export function defineStress(verb: Command): void {
  verb
    .option('--entries <count>', 'number of entries to insert', readWhole(1, entriesMax), 100_000)
    .option(
      '--clients <count>',
      'number of clients, each with one batch at a time',
      readWhole(1, clientsMax),
      16,
    )
    .option('--batch <count>', 'entries per pipeline', readWhole(1, batchMax), 128)
    .option('-n, --nodes <count>', 'number of nodes, 3 to 8', readWhole(nodesMin, nodesMax), 3)
    .addOption(
      new Option('--transport <kind>', 'transport between nodes')
        .choices(transportKinds)
        .default('message-port'),
    )
    .option('--data-dir <folder>', 'an empty folder, kept at the end (default: a temporary folder)')
    .action(async (flags: StressFlags) => {
      process.exitCode = await stress(flags, globalOptionsOf(verb));
    });
}

/** Starts a cluster, fills it, compares its nodes and stops it; returns the exit code. */
async function stress(flags: StressFlags, { json }: GlobalOptions): Promise<number> {
  await checkDataDir(flags.dataDir);
  const shutdown = new ProcessShutdown();
  try {
    const report = toStressReport(await runOnOwnCluster(flags, shutdown), flags);
    if (json) printJson(report);
    else print(stressText(report));
    return report.ok ? exitCodes.done : exitCodes.failed;
  } catch (error) {
    if (!shutdown.signal.aborted) throw error;
    printError('stopped before all nodes were compared');
    return exitCodes.failed;
  } finally {
    await shutdown.stop();
    shutdown.dispose();
  }
}

async function runOnOwnCluster(flags: StressFlags, shutdown: ProcessShutdown): Promise<StressRun> {
  const { nodes, transport, dataDir } = flags;
  const dataOption = dataDir === undefined ? {} : { dataDir };
  const options = { name: 'stress', nodes, transport, ...dataOption };
  const cluster = await startMeasuredCluster(options, shutdown);
  const bar = new ProgressBar(process.stderr);
  try {
    const observe = bar.show.bind(bar);
    return await runStress(cluster, flags, shutdown.signal, observe);
  } finally {
    bar.end();
  }
}

/**
 * Refuses a folder that is not empty, because the run deletes one node's data.
 * @throws {LetoError} LETO_BAD_OPTION
 */
async function checkDataDir(dataDir: string | undefined): Promise<void> {
  if (dataDir === undefined) return;
  // A path that is not a readable folder is reported when the cluster starts.
  const names = await listContent(dataDir).catch(() => []);
  if (names.length === 0) return;
  throw badOption(`${dataDir} is not empty, and stress deletes data; choose an empty --data-dir`);
}
