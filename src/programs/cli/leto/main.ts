/** The program `leto`: one node as a process. leto-node.ts runs the node itself. */

import {
  createOnlyPrivateFiles,
  endingSignals,
  reloadSignal,
} from '../../../node/platform/index.ts';
import { describeData } from '../../../node/runtime/index.ts';
import { exitCodeOf, exitCodes } from '../shell/exit-codes.ts';
import { ignoreLostErrors, onOutputLost, print, reportError } from '../shell/output.ts';
import { exitAtSignals, ProcessShutdown } from '../shell/process-shutdown.ts';
import { backUp, restore } from './backup.ts';
import { withConfigFile } from './config-file.ts';
import { parseFlags, usage } from './flags.ts';
import { initCluster } from './init-cluster.ts';
import { LetoNode } from './leto-node.ts';
import { humanLine, LetoLog } from './log.ts';
import {
  checkBeforeIndex,
  checkInit,
  checkRestore,
  type LetoPlan,
  planBackup,
  planLeto,
  planVerify,
  readStoredId,
} from './plan.ts';
import { readAgain, type StartSettings } from './read-again.ts';

/** Runs `leto` with `process.argv`. Sets the exit code and lets the process exit naturally. */
export async function leto(argv: readonly string[]): Promise<void> {
  createOnlyPrivateFiles();
  // Keep the node running when stdout or stderr can no longer be written.
  ignoreLostErrors();
  onOutputLost((loss) => {
    if (loss === 'diskFull') process.exitCode = exitCodes.failed;
  }, 'leto');
  try {
    const run = await chooseAction(argv.slice(2));
    await run();
  } catch (error) {
    reportError(error, 'leto');
    process.exitCode = exitCodeOf(error);
  }
}

/**
 * Returns the action that the flags select: print the usage, verify or back up the data, create a cluster, or run a
 * node, optionally after restoring a backup.
 */
async function chooseAction(args: readonly string[]): Promise<() => Promise<void>> {
  const given = parseFlags(args);
  if (!given) return async () => print(usage());
  const flags = withConfigFile(given);
  checkBeforeIndex(flags);
  checkInit(flags);
  const backupFile = flags.get('backup');
  const restoreFile = flags.get('restore');
  const isCheck = Boolean(flags.get('verify'));
  const isInit = Boolean(flags.get('init'));
  if (backupFile !== undefined || isCheck || isInit) exitAtSignals();
  if (backupFile !== undefined) return () => backUp(planBackup(flags, backupFile));
  const storedId = await readStoredId(flags);
  if (restoreFile === undefined && isCheck) return () => verify(planVerify(flags, storedId));
  const plan = planLeto(flags, storedId);
  if (isInit) return async () => print(await initCluster(plan, restoreFile));
  const run = () => runNode({ given, flags, plan });
  if (restoreFile === undefined) return run;
  checkRestore(plan);
  return async () => {
    print(await restore(plan, restoreFile, { runsNext: !isCheck }));
    await (isCheck ? verify(plan) : run());
  };
}

async function verify({ id, folder }: Pick<LetoPlan, 'id' | 'folder'>): Promise<void> {
  print((await describeData(id, folder)).join('\n'));
}

/** Runs the node until shutdown. */
async function runNode(started: StartSettings): Promise<void> {
  const { plan } = started;
  const { stderr } = process;
  const write = (line: string) => stderr.write(stderr.isTTY ? humanLine(line) : line);
  const log = new LetoLog(plan.id, plan.level, write);
  const shutdown = new ProcessShutdown(endingSignals.filter((signal) => signal !== reloadSignal));
  const node = new LetoNode(plan, log, shutdown.signal);
  process.on('uncaughtException', (error) => node.crash(error));
  shutdown.setTarget(node);
  if (reloadSignal) process.on(reloadSignal, () => readAgain(started, node, log));
  for (const warning of plan.warnings) log.warn(`WARNING: ${warning}`);
  try {
    await Promise.race([node.start(), node.failed]);
    await Promise.race([shutdown.untilRequested(), node.failed]);
    log.notice(`${plan.id} is stopping`);
  } catch (error) {
    // A shutdown makes `start` reject if it is still waiting for other members. That is not a failure.
    if (shutdown.signal.aborted) return;
    reportError(error, 'leto');
    process.exitCode = exitCodeOf(error);
  } finally {
    await shutdown.stop();
    shutdown.dispose();
  }
}
