/** The subcommands that concern a whole cluster: `status`, `events`, `ps`, `down` and `destroy`. */

import type { Command } from 'commander';
import { LetoError } from '../../../../core/base/index.ts';
import {
  type ClusterEvent,
  commandLineFor,
  defaultClusterName,
} from '../../../../core/control/index.ts';
import {
  ControlClient,
  checkHomeVersion,
  deleteClusterData,
  forgetCluster,
  isOwnedByTest,
  knownClusterNames,
  readHomeRecord,
  stoppedDataDirOf,
} from '../../../../engines/cluster/index.ts';
import { timeOfDay } from '../../../../screens/picture/index.ts';
import { exitCodeOf } from '../../shell/exit-codes.ts';
import { print, printJson } from '../../shell/output.ts';
import { adviceOnOtherClusters } from '../other-clusters.ts';
import { asOwnCommand, reportOwnError, withOwnCommand } from '../own-command.ts';
import { alignColumns, statusTable } from './status-table.ts';
import { type GlobalOptions, globalOptionsOf, withCluster } from './verb.ts';

export function defineStatus(verb: Command): void {
  verb.action(() => showStatus(globalOptionsOf(verb)));
}

export function defineEvents(verb: Command): void {
  verb
    .option('-f, --follow', 'keep printing new events')
    .action(({ follow = false }: { follow?: boolean }) =>
      showEvents(follow, globalOptionsOf(verb)),
    );
}

export function definePs(verb: Command): void {
  verb.action(() => listClusters(globalOptionsOf(verb)));
}

export function defineDown(verb: Command): void {
  verb
    .option('--all', 'stop all of your clusters, except those of running tests')
    .action(({ all = false }: { all?: boolean }) => (all ? downAll : down)(globalOptionsOf(verb)));
}

export function defineDestroy(verb: Command): void {
  verb.action(() => destroy(globalOptionsOf(verb)));
}

async function showStatus({ name, json }: GlobalOptions): Promise<void> {
  const status = await withCluster(name, (client) => client.status());
  if (json) printJson(status);
  else print(statusTable(status));
}

/** Prints the cluster's recent events. With `follow`, continues until the cluster stops or stdout is closed. */
async function showEvents(follow: boolean, { name, json }: GlobalOptions): Promise<void> {
  const show = (event: ClusterEvent) => (json ? printJson(event) : print(eventLine(event)));
  await withCluster(name, async (client) => {
    const early: ClusterEvent[] = [];
    let isLive = false;
    const kept = await client.events((event) => (isLive ? show(event) : early.push(event)));
    kept.forEach(show);
    if (!follow) return;
    early.forEach(show);
    isLive = true;
    await client.untilClosed();
  });
}

/** Formats an event as `HH:MM:SS text` in local time. Only the `--json` output has the date and time zone. */
export function eventLine(event: ClusterEvent): string {
  // Other events may quote keys and values, and suggest no command.
  const text = event.event === 'recordingStopped' ? withOwnCommand(event.text) : event.text;
  return `${timeOfDay(event.at)} ${text}`;
}

interface ClusterLine {
  readonly name: string;
  readonly state: 'running' | 'stopped' | 'unreachable';
  readonly nodes: number | null;
  readonly leader: string | null;
  readonly port: number | null;
  readonly dataDir: string | null;
}

async function listClusters({ json }: GlobalOptions): Promise<void> {
  const names = (await knownClusterNames()).sort();
  const lines = (await Promise.all(names.map(clusterLine))).filter((line) => line !== null);
  const cells = lines.map((line) => Object.values(line).map((value) => String(value ?? '-')));
  const titles = ['NAME', 'STATE', 'NODES', 'LEADER', 'PORT', 'DATA'];
  if (json) printJson(lines);
  else print(alignColumns([titles, ...cells]).join('\n'));
}

/** Returns a cluster's row for `ps`, or null if the cluster is not running and has no persistent data. */
async function clusterLine(name: string): Promise<ClusterLine | null> {
  const record = await readHomeRecord(name);
  try {
    const { nodes, leader } = await withCluster(
      name,
      (client) => client.status(),
      ControlClient.connectListed,
    );
    const port = nodes[0]?.respPort ?? null;
    const dataDir = record?.dataDir ?? null;
    return { name, state: 'running', nodes: nodes.length, leader, port, dataDir };
  } catch (error) {
    if (!(error instanceof LetoError)) throw error;
    const unknown = { nodes: null, leader: null, port: null };
    if (error.code === 'LETO_CLUSTER_UNREACHABLE' || error.code === 'LETO_DATA_FOREIGN') {
      reportOwnError(error);
      const state = error.code === 'LETO_DATA_FOREIGN' ? 'running' : 'unreachable';
      return { name, state, ...unknown, dataDir: record?.dataDir ?? null };
    }
    const dataDir = stoppedDataDirOf(record);
    return dataDir === null ? null : { name, state: 'stopped', ...unknown, dataDir };
  }
}

async function down({ name, json }: GlobalOptions): Promise<void> {
  const wasRunning = await stop(name);
  if (json) printJson({ stopped: wasRunning ? [name] : [] });
  else print(wasRunning ? `stopped ${name}` : await describeNothingRunning(name));
}

async function downAll({ name, json }: GlobalOptions): Promise<void> {
  const [stopped, skipped]: [string[], string[]] = [[], []];
  let hasFailed = false;
  for (const each of await knownClusterNames()) {
    try {
      if (await isOwnedByTest(each)) skipped.push(each);
      else if (await stop(each, ControlClient.connectListed)) stopped.push(each);
    } catch (error) {
      // Continue, so that the remaining clusters are still stopped.
      reportOwnError(error);
      process.exitCode = exitCodeOf(error);
      hasFailed = true;
    }
  }
  if (json) return printJson({ stopped, ...(skipped.length > 0 && { skipped }) });
  if (stopped.length > 0) print(`stopped ${stopped.join(', ')}`);
  for (const each of skipped)
    print(
      `skipped ${each}, which a running test owns; stop it with: ${asOwnCommand(commandLineFor(each, 'down'))}`,
    );
  if (stopped.length + skipped.length === 0 && !hasFailed)
    print(await describeNothingRunning(name));
}

async function describeNothingRunning(name: string): Promise<string> {
  const advice = name === defaultClusterName ? await adviceOnOtherClusters(['down']) : null;
  return advice === null ? 'nothing was running' : `${name} was not running; ${advice}`;
}

/** Stops the named cluster. Returns false if it was not running. */
async function stop(name: string, connect = ControlClient.connect): Promise<boolean> {
  try {
    await withCluster(name, (client) => client.down(), connect);
    return true;
  } catch (error) {
    if (error instanceof LetoError && error.code === 'LETO_NO_SUCH_CLUSTER') return false;
    throw error;
  }
}

async function destroy({ name, json }: GlobalOptions): Promise<void> {
  const before = await readHomeRecord(name);
  const wasRunning = await stop(name, ControlClient.connectListed);
  // If the cluster's home.json is unreadable because a newer version wrote it, fail instead of deleting it.
  if (!before) await checkHomeVersion(name);
  else await deleteUnlessUsed(before.dataDir);
  // If the destroyed cluster was temporary and had reused the name of a stopped one, keep the name registered, because
  // it still points to the stopped cluster's data.
  const isStoppedKept = before?.isTemporary === true && stoppedDataDirOf(before) !== null;
  if (!isStoppedKept) await forgetCluster(name);
  if (json) printJson({ destroyed: before !== null || wasRunning });
  else print(before ? `destroyed ${name} and its data in ${before.dataDir}` : 'nothing to destroy');
}

/** Deletes the data, unless a cluster of another name is using it. @throws {LetoError} LETO_DATA_LOCKED */
async function deleteUnlessUsed(dataDir: string): Promise<void> {
  const { whileUnused } = await import('../../../../node/runtime/index.ts');
  await deleteClusterData(dataDir, whileUnused);
}
