/**
 * Carries out `up`: one cluster in this process, in the foreground or as the child of up-
 * detached.ts.
 */

import { LetoError, toErrorData } from '../../../base/index.js';
import { ControlServer, type LocalCluster, logPath } from '../../../cluster/index.js';
import {
  type ClusterOptions,
  commandLineFor,
  failedNodes,
  isReadyBesideFailed,
  leaderOf,
  planCluster,
  type Status,
} from '../../../control/index.js';
import { pluralize } from '../../../picture/index.js';
import type { WebServer } from '../../../web/index.js';
import { exitCodeOf } from '../../shell/exit-codes.js';
import { onOutputLost, print, printError, printJson } from '../../shell/output.js';
import { ProcessShutdown } from '../../shell/process-shutdown.js';
import { type ScreenOptions, screenOptions } from '../show/screen-options.js';
import { announcePage, showPageLine, startPage, webSourceOf } from '../show/web-page.js';
import { startLocalCluster } from '../start-local-cluster.js';
import { eventLine } from '../verbs/cluster-verbs.js';
import type { GlobalOptions } from '../verbs/verb.js';
import { BackgroundLog } from './background-log.js';
import { ReadyFile } from './ready-file.js';
import { readClusterOptions, type UpFlags } from './up-options.js';

/** A message from a cluster in the background to the process that started it. */
export type BackgroundMessage =
  /** `failure` says which nodes could not start. Null when all run. */
  | {
      readonly type: 'ready';
      readonly status: Status;
      readonly failure: string | null;
      readonly pageLines: readonly string[];
    }
  | { readonly type: 'failed'; readonly message: string; readonly exitCode: number };

/** Runs a cluster until it is told to stop. The caller reports errors to the parent, if any. */
export async function up(flags: UpFlags, globals: GlobalOptions): Promise<void> {
  const { options, warnings } = readClusterOptions(flags, globals.name);
  planCluster(options);
  for (const warning of warnings) printError(warning);
  const shutdown = new ProcessShutdown();
  // A full disk below the log must not end the cluster.
  onOutputLost((loss) => loss === 'readerGone' && shutdown.request());
  const control = await ControlServer.claim(globals.name, () => shutdown.request());
  let cluster: LocalCluster | null = null;
  let readyFile: ReadyFile | null = null;
  let page: WebServer | null = null;
  try {
    readyFile = flags.readyFile === undefined ? null : new ReadyFile(flags.readyFile);
    const isTui = showsTui(flags, globals);
    if (isTui) print(startingText(options));
    cluster = await startLocalCluster(options, isTui ? preloadTui : undefined);
    shutdown.setTarget(cluster);
    await control.serve(cluster);
    page = await startPage(flags, webSourceOf(cluster, options));
    const pageLines = await announcePage(page, flags);
    const running = { ...flags, ...options, readyFile, pageLines };
    await stayUp(cluster, running, globals, shutdown);
  } finally {
    await page?.close();
    await shutdown.stop();
    await control.release(cluster !== null && !cluster.isTemporary);
    readyFile?.end(cluster !== null);
    shutdown.dispose();
  }
}

/** Data has its own number of nodes, which is not known before it is read. */
function startingText(options: ClusterOptions): string {
  const { ids, dataDir } = planCluster(options);
  return `starting ${dataDir === null ? pluralize(ids.length, 'node') : `with ${dataDir}`} ...`;
}

/** The flags that matter once the cluster runs. */
interface RunningFlags
  extends Omit<UpFlags, 'readyFile'>,
    Pick<ClusterOptions, 'password' | 'tls'> {
  readonly readyFile: ReadyFile | null;
  /** Where browsers find the cluster. Empty without a page. */
  readonly pageLines: readonly string[];
}

async function stayUp(
  cluster: LocalCluster,
  flags: RunningFlags,
  globals: GlobalOptions,
  shutdown: ProcessShutdown,
): Promise<void> {
  const isTui = showsTui(flags, globals);
  if (!isTui) {
    printPageLines(flags.pageLines, globals);
    showEvents(cluster, globals);
  }
  const announced = announceReady(cluster, flags, !isTui);
  if (isTui) await showTui(cluster, flags, screenOptions(flags, globals), shutdown);
  await Promise.race([shutdown.untilRequested(), announced]);
  await shutdown.untilRequested();
}

function showsTui({ headless }: Pick<UpFlags, 'headless'>, { json }: GlobalOptions): boolean {
  const hasTerminal = process.stdin.isTTY === true && process.stdout.isTTY === true;
  return hasTerminal && !json && headless !== true;
}

/** In the background its parent prints them, since they hold a secret that no log may have. */
function printPageLines(lines: readonly string[], globals: GlobalOptions): void {
  if (!process.connected) for (const line of lines) showPageLine(line, globals);
}

function showEvents(cluster: LocalCluster, { name, json }: GlobalOptions): void {
  const log = process.connected ? new BackgroundLog(logPath(name)) : null;
  const show = (event: Parameters<typeof eventLine>[0]) => {
    if (json) printJson(event);
    else print(eventLine(event));
    log?.lineWritten();
  };
  cluster.view().events.forEach(show);
  cluster.onEvent(show);
}

/**
 * Writes the ready-file and tells the parent. A node that cannot start does not keep the others from
 * running. A timeout is an error only in the background.
 */
async function announceReady(cluster: LocalCluster, flags: RunningFlags, printsWarning: boolean) {
  const waitMs = flags.waitTimeout * 1000;
  try {
    await cluster.waitUntil(isReadyBesideFailed, waitMs, 'the cluster to be ready');
  } catch (thrown) {
    const error = withAdvice(thrown, flags);
    const isAlone = failedNodes(cluster.view()).length === 0;
    if (process.connected && isAlone) throw error;
    const { code, message } = toErrorData(error);
    if (printsWarning && isAlone && code === 'LETO_TIMED_OUT') printError(message);
    if (isAlone) return;
  }
  const status = cluster.status();
  const failure = describeFailedNodes(cluster);
  if (printsWarning && failure !== null) printError(failure);
  await flags.readyFile?.write(status);
  notifyParent({ type: 'ready', status, failure, pageLines: flags.pageLines });
}

/** Adds to a timeout what would have helped. Returns any other error as it is. */
function withAdvice(error: unknown, { speed }: Pick<UpFlags, 'speed'>): unknown {
  const { code, message } = toErrorData(error);
  if (code !== 'LETO_TIMED_OUT') return error;
  const advice = speed === 0 ? 'start it with a higher --speed' : 'allow more --wait-timeout';
  return new LetoError(code, `${message}; ${advice}`);
}

/** Says which nodes could not start and what repairs them. Null when all run. */
function describeFailedNodes(cluster: LocalCluster): string | null {
  const failed = failedNodes(cluster.view());
  if (failed.length === 0) return null;
  if (leaderOf(cluster.view()) === null)
    return failed.map(({ id, error }) => `${id} is dead: ${error}`).join('. ');
  const commandFor = (verbLine: string) => commandLineFor(cluster.name, verbLine);
  const repairs = failed.map(
    ({ id, error, dataDir }) =>
      `${id} is dead, and the other nodes continue: ${error}. ` +
      `To replace it, run ${commandFor(`remove ${id}`)}, delete ${dataDir}, and run ${commandFor('add')}`,
  );
  return repairs.join('. ');
}

/** ink takes as long to load as the nodes take to start, so both happen together. `showTui` reports a failure. */
function preloadTui(): void {
  import('../../../tui/index.js').catch(() => {});
}

async function showTui(
  cluster: LocalCluster,
  flags: RunningFlags,
  screen: ScreenOptions,
  shutdown: ProcessShutdown,
): Promise<void> {
  // Loaded on demand: the terminal UI takes longer to load than most verbs take to run.
  const { runTui } = await import('../../../tui/index.js');
  await runTui({
    ...webSourceOf(cluster, flags),
    source: {
      view: () => cluster.view(),
      subscribe: (listener) => cluster.watch(() => listener()),
      nowMs: () => cluster.nowMs(),
    },
    greeting: flags.pageLines[0],
    quitMode: cluster.isTemporary ? 'delete' : 'stop',
    ...screen,
    signal: shutdown.signal,
  });
  print(`stopping ${cluster.name} ...`);
  cluster.onEvent((event) => {
    if (event.event === 'warned' && event.node === null) printError(event.text);
  });
  await shutdown.stop();
}

/** Sends to the parent process; does nothing in the foreground, where there is no channel. */
function notifyParent(message: BackgroundMessage): void {
  process.send?.(message);
}

export function notifyParentOfFailure(error: unknown): void {
  notifyParent({
    type: 'failed',
    message: toErrorData(error).message,
    exitCode: exitCodeOf(error),
  });
}
