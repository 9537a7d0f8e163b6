/** Implements `stress`, which fills a new cluster and checks that its nodes agree, using src/programs/check. */

import { badOption } from '../../../../core/base/index.js';
import { listContent } from '../../../../node/platform/index.js';
import { runStress, type StressOptions, type StressRun } from '../../../check/index.js';
import { exitCodes } from '../../shell/exit-codes.js';
import { print, printError, printJson } from '../../shell/output.js';
import { ProcessShutdown } from '../../shell/process-shutdown.js';
import { startLocalCluster } from '../start-local-cluster.js';
import type { GlobalOptions } from '../verbs/verb.js';
import { ProgressBar } from './progress-bar.js';
import { stressText, toStressReport } from './stress-report.js';

export interface StressFlags extends StressOptions {
  readonly nodes: number;
  readonly transport: 'message-port' | 'tcp';
  readonly dataDir?: string;
}

/** Starts a cluster, fills it, compares its nodes and stops it; returns the exit code. */
export async function stress(flags: StressFlags, { json }: GlobalOptions): Promise<number> {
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
  const cluster = await startLocalCluster({
    name: 'stress',
    port: 0,
    nodes,
    transport,
    ...dataOption,
  });
  shutdown.setTarget(cluster);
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
