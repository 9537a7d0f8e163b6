/**
 * The verb `attach`: the terminal UI on a cluster that runs in another process. The terminal UI of
 * a cluster in this process is started by up.ts.
 */

import type { Command } from 'commander';
import { LetoError } from '../../../base/index.js';
import { ControlClient } from '../../../cluster/index.js';
import { commandLineFor } from '../../../control/index.js';
import { print } from '../../shell/output.js';
import { ProcessShutdown } from '../../shell/process-shutdown.js';
import { sendCommandToNode } from '../verbs/send-command-to-node.js';
import { type GlobalOptions, globalOptionsOf, withCluster } from '../verbs/verb.js';
import { addScreenOptions, type ScreenFlags, screenOptions } from './screen-options.js';
import {
  addWebOptions,
  announcePage,
  showPageLine,
  startPage,
  type WebFlags,
  wantsPage,
} from './web-page.js';

interface AttachFlags extends ScreenFlags, WebFlags {
  readonly watch?: boolean;
}

export function defineAttach(verb: Command): void {
  verb.option('--watch', 'read-only: no key changes the cluster');
  addWebOptions(addScreenOptions(verb)).action((flags: AttachFlags, command: Command) =>
    attach(flags, globalOptionsOf(command)),
  );
}

/**
 * Shows a running cluster in this terminal until the user leaves or the cluster ends. The cluster
 * keeps running when the user leaves.
 * @throws {LetoError} LETO_BAD_OPTION without a terminal, LETO_NO_SUCH_CLUSTER; LETO_CLUSTER_GONE
 * when the cluster closed the connection
 */
async function attach(flags: AttachFlags, globals: GlobalOptions): Promise<void> {
  const { name, json } = globals;
  if (wantsPage(flags)) return serveCluster(flags, globals);
  if (json || !process.stdin.isTTY || !process.stdout.isTTY) throw noTerminalError(name);
  await withCluster(name, async (client) => {
    const disconnected = new AbortController();
    const closed = client.untilClosed().then(() => disconnected.abort());
    await showTui(client, flags, globals, disconnected.signal);
    if (disconnected.signal.aborted) await reportDisconnect(name, closed);
    else print(`left ${name}, which keeps running; stop it with: ${commandLineFor(name, 'down')}`);
  });
}

async function showTui(
  client: ControlClient,
  flags: AttachFlags,
  globals: GlobalOptions,
  signal: AbortSignal,
): Promise<void> {
  // Loaded on demand: the terminal UI takes longer to load than most verbs take to run.
  const [view, { runTui }] = await Promise.all([client.watch(), import('../../../tui/index.js')]);
  await runTui({
    source: view,
    dispatch: (intent) => client.dispatch(intent),
    ask: (question) => client.ask(question),
    sendCommand: (line) => sendCommandToNode(view, line, {}),
    quitMode: 'detach',
    isWatcher: flags.watch ?? false,
    ...screenOptions(flags, globals),
    signal,
  });
}

/** Serves the page in place of the terminal UI, until a signal arrives or the cluster ends. */
async function serveCluster(flags: AttachFlags, globals: GlobalOptions): Promise<void> {
  await withCluster(globals.name, async (client) => {
    const view = await client.watch();
    const page = await startPage(flags, {
      view: () => view.view(),
      nowMs: () => view.nowMs(),
      watch: (listener) => view.subscribe((changes) => changes.forEach(listener)),
      dispatch: (intent) => client.dispatch(intent),
      ask: (question) => client.ask(question),
      sendCommand: (line) => sendCommandToNode(view, line, {}),
    });
    const shutdown = new ProcessShutdown();
    try {
      for (const line of await announcePage(page, flags)) showPageLine(line, globals);
      await Promise.race([shutdown.untilRequested(), client.untilClosed()]);
    } finally {
      shutdown.dispose();
      await page?.close();
    }
  });
}

/** Reports why the connection closed: the cluster ended, or this terminal read too slowly. */
async function reportDisconnect(name: string, closed: Promise<void>): Promise<void> {
  await closed;
  const isRunning = await ControlClient.connect(name).then(
    (client) => {
      client.close();
      return true;
    },
    () => false,
  );
  if (!isRunning) {
    print(`cluster ${name} has ended`);
    return;
  }
  const message = `cluster ${name} keeps running, but dropped this terminal for reading too slowly; attach again`;
  throw new LetoError('LETO_CLUSTER_GONE', message);
}

function noTerminalError(name: string): LetoError {
  const [status, events] = [commandLineFor(name, 'status'), commandLineFor(name, 'events -f')];
  const message = `attach needs a terminal; without one use \`${status}\` or \`${events}\``;
  return new LetoError('LETO_BAD_OPTION', message);
}
