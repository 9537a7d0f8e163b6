/**
 * Hosts a cluster in this process until shutdown, for `up` and `lab up`. Serves its control socket and web UI, and
 * shows the terminal UI or prints one line per event.
 */

import type { Command } from 'commander';
import type { ClientAccess, HostedCluster } from '../../../../core/control/index.ts';
import { ControlServer, logPath } from '../../../../engines/cluster/index.ts';
import type { WebServer } from '../../../../screens/web/index.ts';
import { onOutputLost, print, printError, printJson } from '../../shell/output.ts';
import { type Closable, ProcessShutdown } from '../../shell/process-shutdown.ts';
import {
  addScreenOptions,
  hasTerminal,
  loadTui,
  type ScreenFlags,
  showTui,
} from '../show/screen-options.ts';
import {
  addWebOptions,
  announcePage,
  showPageLine,
  startPage,
  type WebFlags,
  withClient,
} from '../show/web-page.ts';
import { eventLine } from '../verbs/cluster-verbs.ts';
import type { GlobalOptions } from '../verbs/verb.ts';
import { BackgroundLog } from './background-log.ts';

export interface HostFlags extends ScreenFlags, WebFlags {
  readonly headless?: boolean;
}

export function addDisplayOptions(command: Command): Command {
  return addWebOptions(addScreenOptions(command.optionsGroup('Display:'))).option(
    '--headless',
    'print one line per event instead of showing the terminal UI',
  );
}

interface Hosting<Cluster> {
  /** Starts the cluster. It may call `whileLoading` to have the terminal UI loaded while the nodes start. */
  start(whileLoading: () => void, shutdown: AbortSignal): Promise<Cluster>;
  /** Tells the user that the cluster is ready, and where its web UI is. If the promise rejects, the cluster stops. */
  announce(cluster: Cluster, pageLines: readonly string[]): Promise<void>;
  readonly access: ClientAccess;
}

export async function hostCluster<Cluster extends HostedCluster & Closable>(
  { start, announce, access }: Hosting<Cluster>,
  flags: HostFlags,
  globals: GlobalOptions,
): Promise<void> {
  const shutdown = new ProcessShutdown();
  // Shut down when the reader of stdout has gone, but not when stdout fails because the disk is full.
  onOutputLost((loss) => loss === 'readerGone' && shutdown.request());
  const control = await ControlServer.claim(globals.name, () => shutdown.request());
  let cluster: Cluster | null = null;
  let page: WebServer | null = null;
  try {
    const isTui = showsTui(flags, globals);
    cluster = await start(isTui ? preloadTui : () => {}, shutdown.signal);
    shutdown.setTarget(cluster);
    await control.serve(cluster);
    page = await startPage(flags, withClient(cluster, access));
    const pageLines = await announcePage(page, flags);
    if (!isTui) {
      printPageLines(pageLines, globals);
      showEvents(cluster, globals);
    }
    const announced = announce(cluster, pageLines);
    if (isTui) {
      await showTui(flags, globals, {
        ...withClient(cluster, access),
        quitMode: cluster.isTemporary ? 'delete' : 'stop',
        greeting: pageLines[0],
        signal: shutdown.signal,
      });
      await stopAfterTui(cluster, shutdown);
    }
    await Promise.race([shutdown.untilRequested(), announced]);
    await shutdown.untilRequested();
  } finally {
    await shutdown.stop().finally(() => page?.close({ hasClusterEnded: true }));
    await control.release(cluster !== null && !cluster.isTemporary);
    shutdown.dispose();
  }
}

export function showsTui({ headless }: HostFlags, { json }: GlobalOptions): boolean {
  return hasTerminal() && !json && headless !== true;
}

/**
 * Prints the web UI's URLs, which contain a secret. A background process leaves this to its parent, because its own
 * output goes to a log file.
 */
function printPageLines(lines: readonly string[], globals: GlobalOptions): void {
  if (!process.connected) for (const line of lines) showPageLine(line, globals);
}

function showEvents(cluster: HostedCluster, { name, json }: GlobalOptions): void {
  const log = process.connected ? new BackgroundLog(logPath(name)) : null;
  const show = (event: Parameters<typeof eventLine>[0]) => {
    if (json) printJson(event);
    else print(eventLine(event));
    log?.lineWritten();
  };
  cluster.view().events.forEach(show);
  cluster.onEvent(show);
}

/** Starts loading the terminal UI early, to save startup time. Errors are ignored here, as `showTui` reports them. */
function preloadTui(): void {
  loadTui().catch(() => {});
}

async function stopAfterTui(cluster: HostedCluster, shutdown: ProcessShutdown): Promise<void> {
  print(`stopping ${cluster.view().cluster} ...`);
  cluster.onEvent((event) => {
    if (event.event === 'warned' && event.node === null) printError(event.text);
  });
  await shutdown.stop();
}
