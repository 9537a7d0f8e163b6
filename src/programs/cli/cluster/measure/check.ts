/**
 * Implements the `check` subcommand on a temporary cluster, or on a running one with --attach. The load and the faults
 * are in src/programs/check, and the checker is in src/core/linearizability.
 */

import { randomInt } from 'node:crypto';
import { type Command, InvalidArgumentError } from 'commander';
import { badOption, Listeners } from '../../../../core/base/index.ts';
import type { ClusterEvent, ClusterOptions } from '../../../../core/control/index.ts';
import { judge } from '../../../../core/linearizability/index.ts';
import {
  type CheckOptions,
  type CheckProgress,
  type CheckRun,
  type ClusterUnderTest,
  defaultFaults,
  deleteKeysWithPrefix,
  type FaultName,
  faultNames,
  leftKeysText,
  newKeyPrefix,
  runCheck,
  toHistoryLine,
  untilLeader,
} from '../../../check/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError, printJson, showProgress } from '../../shell/output.ts';
import { OutputFile } from '../../shell/output-file.ts';
import { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { readSeconds, readWhole } from '../option-values.ts';
import { startMeasuredCluster } from '../start-local-cluster.ts';
import { engineOption, readsOption, transportOption } from '../up/up-options.ts';
import { type GlobalOptions, globalOptionsOf, withCluster } from '../verbs/verb.ts';
import { type CheckReport, checkText, progressText, toCheckReport } from './check-report.ts';

interface CheckFlags
  extends Pick<CheckOptions, 'seconds' | 'clients' | 'keys' | 'faults'>,
    Pick<ClusterOptions, 'engine' | 'nodes' | 'transport' | 'reads'> {
  readonly seed?: number;
  readonly history?: string;
  readonly attach?: boolean;
  readonly probe?: boolean;
}

/** The largest seed that the random number generator accepts. */
const seedMax = 2 ** 32 - 1;

/** How many search states the linearizability checker may keep in memory for one key. */
export const configurationsMax = 2_000_000;
/** The time limit of the linearizability checker. When it is exceeded, the verdict is unknown. */
export const judgeMsMax = 120_000;

export function defineCheck(verb: Command): void {
  verb
    .option(
      '--seconds <count>',
      'how long the load lasts',
      readSeconds(1, 3600, { isWhole: true }),
      30,
    )
    .option(
      '--clients <count>',
      'number of clients, each with one operation at a time',
      readWhole(1, 100),
      8,
    )
    .option('--keys <count>', 'number of keys in use at a time', readWhole(1, 100), 5)
    .option(
      '--faults <list>',
      `a comma-separated list of ${faultNames.join(', ')}; or none`,
      readFaults,
      defaultFaults,
    )
    .option(
      '--seed <number>',
      'seed of the load and the faults (default: random)',
      readWhole(0, seedMax),
    )
    .option('--history <file>', 'write one JSON object per operation to this file')
    .option('--probe', 'read each acknowledged write back immediately through another node')
    .option('--attach', 'check the running cluster of --name instead of starting one')
    .addOption(engineOption())
    .option('-n, --nodes <count>', 'number of nodes, 1 to 9 (default: 3)', readWhole(1, 9))
    .addOption(transportOption())
    .addOption(readsOption())
    .action(async (flags: CheckFlags) => {
      const [given] = flags.attach ? clusterFlagsIn(flags) : [];
      if (given) throw badOption(`--${given[0]} does not go with --attach; leave one of them out`);
      process.exitCode = await check(flags, globalOptionsOf(verb));
    });
}

function readFaults(text: string): readonly FaultName[] {
  if (text === 'none') return [];
  return text.split(',').map((name) => {
    const known = faultNames.find((fault) => fault === name);
    if (known !== undefined) return known;
    throw new InvalidArgumentError(`It must be none, or some of ${faultNames.join(',')}.`);
  });
}

/** Injects faults into a cluster under load and checks the history for linearizability. Returns the exit code. */
async function check(flags: CheckFlags, globals: GlobalOptions): Promise<number> {
  const options: CheckOptions = {
    ...flags,
    seed: flags.seed ?? randomInt(seedMax + 1),
    probesWrites: flags.probe ?? false,
    keyPrefix: flags.attach ? newKeyPrefix('check') : '',
  };
  const shutdown = new ProcessShutdown();
  let file: OutputFile | null = null;
  try {
    if (flags.history !== undefined) file = await OutputFile.open(flags.history, '--history');
    const run = flags.attach
      ? await runOnExistingCluster(globals.name, options, shutdown.signal)
      : await runOnOwnCluster(flags, options, shutdown);
    const report = await judgeRun(run, options, file);
    if (globals.json) printJson(report);
    else print(checkText(report));
    return exitCodeOf(report);
  } finally {
    await file?.close();
    await shutdown.stop();
    shutdown.dispose();
  }
}

async function runOnOwnCluster(
  flags: CheckFlags,
  options: CheckOptions,
  shutdown: ProcessShutdown,
): Promise<CheckRun> {
  const settings = { name: 'check', ...Object.fromEntries(clusterFlagsIn(flags)) };
  const cluster = await startMeasuredCluster(settings, shutdown);
  await cluster.waitForReady();
  const { supports } = cluster.view();
  const checked: ClusterUnderTest = {
    ...(supports && { supports }),
    status: () => cluster.status(),
    dispatch: (intent) => cluster.dispatch(intent),
    onEvent: (listener) => cluster.onEvent(listener),
  };
  const run = await runWithProgress(checked, options, shutdown.signal);
  await shutdown.stop();
  return run;
}

async function runOnExistingCluster(
  name: string,
  options: CheckOptions,
  signal: AbortSignal,
): Promise<CheckRun> {
  // Only `watch` returns the cluster's capabilities, but it also makes the nodes report every message until the
  // connection closes. So use a separate, short-lived connection.
  const { supports } = await withCluster(name, async (client) => (await client.watch()).view());
  return withCluster(name, async (client) => {
    const listeners = new Listeners<[event: ClusterEvent]>();
    await client.events((event) => listeners.emit(event));
    const checked: ClusterUnderTest = {
      ...(supports && { supports }),
      status: () => client.status(),
      dispatch: (intent) => client.dispatch(intent),
      onEvent: listeners.subscribe,
    };
    try {
      return await runWithProgress(checked, options, signal);
    } finally {
      await deleteKeysWithPrefix(() => untilLeader(checked), options.keyPrefix).catch((error) =>
        printError(leftKeysText(options.keyPrefix, error)),
      );
    }
  });
}

async function runWithProgress(
  cluster: ClusterUnderTest,
  options: CheckOptions,
  signal: AbortSignal,
): Promise<CheckRun> {
  const progress = showProgress();
  try {
    const observe = (current: CheckProgress) => progress.show(progressText(current));
    return await runCheck(cluster, options, signal, observe);
  } finally {
    progress.end();
  }
}

async function judgeRun(
  run: CheckRun,
  options: CheckOptions,
  file: OutputFile | null,
): Promise<CheckReport> {
  const history = run.history.toSorted((a, b) => a.startNs - b.startNs);
  await file?.write(history.map((operation) => `${toHistoryLine(operation)}\n`).join(''));
  const deadlineMs = performance.now() + judgeMsMax;
  const isOverdue = () => performance.now() > deadlineMs;
  return toCheckReport(run, options, judge(history, { configurationsMax, isOverdue }));
}

function exitCodeOf({ verdict, crashes }: CheckReport): number {
  if (verdict === 'NOT linearizable' || crashes.length > 0) return exitCodes.failed;
  return verdict === 'linearizable' ? exitCodes.done : exitCodes.timedOut;
}

/** Returns the names and values of the given flags that set up a new cluster. */
function clusterFlagsIn({ engine, nodes, transport, reads }: CheckFlags) {
  return Object.entries({ engine, nodes, transport, reads }).filter(([, value]) => value);
}
