/**
 * The `attach` subcommand: opens the terminal or web UI on a cluster that runs in another process, or as separate
 * `leto` processes. For a cluster in this process, see ../up/host-cluster.ts.
 */

import type { Command } from 'commander';
import { badOption, LetoError } from '../../../../core/base/index.ts';
import {
  type Address,
  type ClusterHandle,
  commandLineFor,
  parseAddress,
} from '../../../../core/control/index.ts';
import { isClusterRunning, LocalCluster } from '../../../../engines/cluster/index.ts';
import type { PageBackend } from '../../../../screens/web/index.ts';
import { print } from '../../shell/output.ts';
import { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { parserOf } from '../option-values.ts';
import { asOwnCommand } from '../own-command.ts';
import { type AccessFlags, addAccessOptions, readAccess } from '../verbs/node-access.ts';
import type { LineAccess } from '../verbs/send-command-to-node.ts';
import { type GlobalOptions, globalOptionsOf, withCluster } from '../verbs/verb.ts';
import { addScreenOptions, hasTerminal, type ScreenFlags, showTui } from './screen-options.ts';
import {
  addWebOptions,
  announcePage,
  showPageLine,
  startPage,
  type WebFlags,
  wantsPage,
  withClient,
} from './web-page.ts';

interface AttachFlags extends ScreenFlags, WebFlags, AccessFlags {
  readonly join?: Address;
  readonly watch?: boolean;
}

export function defineAttach(verb: Command): void {
  verb
    .option('--watch', 'read-only: no key changes the cluster')
    .option(
      '--join <host:port>',
      'show a cluster of leto processes: the -listen address of any member',
      parserOf({ read: parseAddress, mustBe: 'host:port, or :port on this machine' }),
    );
  addWebOptions(addScreenOptions(addAccessOptions(verb))).action((flags: AttachFlags) =>
    attach(flags, globalOptionsOf(verb)),
  );
}

/**
 * Shows a running cluster until the user leaves or the cluster ends. The cluster keeps running when the user leaves.
 * @throws {LetoError} LETO_BAD_OPTION without a terminal, LETO_NO_SUCH_CLUSTER; LETO_CLUSTER_GONE
 * when the cluster closed the connection; LETO_NODE_STATE when the member of --join does not let us in
 */
async function attach(flags: AttachFlags, globals: GlobalOptions): Promise<void> {
  const { name, json } = globals;
  if (!wantsPage(flags) && (json || !hasTerminal())) throw noTerminalError(name, flags);
  if (flags.join) return attachToProcesses(flags.join, flags, globals);
  const access = await readAccess(flags);
  await withCluster(name, async (client) => {
    const view = await client.watch();
    const cluster: ClusterHandle = {
      view: () => view.view(),
      nowMs: () => view.nowMs(),
      watch: (listener) => view.subscribe((changes) => changes.forEach(listener)),
      dispatch: (intent) => client.dispatch(intent),
      ask: (question) => client.ask(question),
    };
    const backend = withClient(cluster, lineAccessOf(access));
    const disconnected = new AbortController();
    const closed = client.untilClosed().then(() => disconnected.abort());
    const hasEnded = async () => !(await isClusterRunning(name));
    if (wantsPage(flags)) return servePage(backend, flags, globals, closed.then(hasEnded));
    await showTui(flags, globals, { ...asGuest(backend, flags), signal: disconnected.signal });
    if (disconnected.signal.aborted) await reportDisconnect(name);
    else
      print(
        `left ${name}, which keeps running; stop it with: ${asOwnCommand(commandLineFor(name, 'down'))}`,
      );
  });
}

/** Shows a cluster of `leto` processes until the user quits. If the nodes stop, they just appear unreachable. */
async function attachToProcesses(
  address: Address,
  flags: AttachFlags,
  globals: GlobalOptions,
): Promise<void> {
  const [access, { attachToMembers }] = await Promise.all([
    readAccess(flags),
    import('../../../../engines/remote/index.ts'),
  ]);
  const cluster = new LocalCluster(await attachToMembers(address, access));
  const backend = withClient(cluster, lineAccessOf(access));
  try {
    if (wantsPage(flags)) await servePage(backend, flags, globals, new Promise(() => {}));
    else await showTui(flags, globals, asGuest(backend, flags));
  } finally {
    await cluster.close();
  }
}

function lineAccessOf(access: Awaited<ReturnType<typeof readAccess>>): LineAccess {
  const { user, password, certificates: tls } = access;
  return { user, ...(password !== null && { password }), ...(tls && { tls }) };
}

function asGuest(backend: PageBackend, { watch = false }: AttachFlags) {
  return { ...backend, quitMode: 'detach', isWatcher: watch } as const;
}

/** Serves the web UI until the process is signalled, or `gone` resolves: with true if the cluster has ended. */
async function servePage(
  backend: PageBackend,
  flags: AttachFlags,
  globals: GlobalOptions,
  gone: Promise<boolean>,
): Promise<void> {
  const page = await startPage(flags, backend);
  const shutdown = new ProcessShutdown();
  let hasClusterEnded = false;
  try {
    for (const line of await announcePage(page, flags)) showPageLine(line, globals);
    hasClusterEnded = await Promise.race([shutdown.untilRequested().then(() => false), gone]);
  } finally {
    shutdown.dispose();
    await page?.close({ hasClusterEnded });
  }
}

/** Reports why the connection closed: the cluster ended, or this terminal read too slowly. */
async function reportDisconnect(name: string): Promise<void> {
  if (!(await isClusterRunning(name))) {
    print(`cluster ${name} has ended`);
    return;
  }
  const message = `cluster ${name} keeps running, but dropped this terminal for reading too slowly; attach again`;
  throw new LetoError('LETO_CLUSTER_GONE', message);
}

function noTerminalError(name: string, { join }: AttachFlags): LetoError {
  const [status, events] = [commandLineFor(name, 'status'), commandLineFor(name, 'events -f')];
  const others = join ? '--web' : `\`${status}\` or \`${events}\``;
  return badOption(`attach needs a terminal; without one use ${others}`);
}
