/** Implements `up`: runs a cluster in this process, in the foreground or as the child of up-detached.ts. */

import { LetoError, toErrorData } from '../../../../core/base/index.ts';
import {
  type ClusterOptions,
  commandLineFor,
  failedNodes,
  findPasswordOverride,
  isReadyBesideFailed,
  leaderOf,
  planCluster,
  type Status,
} from '../../../../core/control/index.ts';
import type { LocalCluster } from '../../../../engines/cluster/index.ts';
import { pluralize } from '../../../../screens/picture/index.ts';
import { exitCodeOf } from '../../shell/exit-codes.ts';
import { print, printError } from '../../shell/output.ts';
import { withOwnCommand } from '../own-command.ts';
import { startLocalCluster } from '../start-local-cluster.ts';
import type { GlobalOptions } from '../verbs/verb.ts';
import { hostCluster, showsTui } from './host-cluster.ts';
import { ReadyFile } from './ready-file.ts';
import type { UpFlags } from './up-options.ts';

/** A message from a cluster in the background to the process that started it. */
export type BackgroundMessage =
  /** The cluster is ready. `failure` describes the nodes that could not start, or is null if all are running. */
  | {
      readonly type: 'ready';
      readonly status: Status;
      readonly failure: string | null;
      readonly warning: string | null;
      readonly pageLines: readonly string[];
    }
  | { readonly type: 'failed'; readonly message: string; readonly exitCode: number };

/** Runs a cluster until shutdown. In a background process, the caller must pass any error on to the parent. */
export async function up(
  options: ClusterOptions,
  flags: UpFlags,
  globals: GlobalOptions,
): Promise<void> {
  const ready: { file: ReadyFile | null; hasStarted: boolean } = { file: null, hasStarted: false };
  const start = async (whileLoading: () => void) => {
    if (flags.readyFile !== undefined) ready.file = new ReadyFile(flags.readyFile);
    if (showsTui(flags, globals)) print(startingText(options));
    const cluster = await startLocalCluster(options, whileLoading);
    ready.hasStarted = true;
    return cluster;
  };
  const announce = async (cluster: LocalCluster, pageLines: readonly string[]) => {
    const outcome = await untilReady(cluster, flags, !showsTui(flags, globals));
    if (!outcome) return;
    await ready.file?.write(outcome.status);
    const warning = findPasswordOverride(cluster.view().events);
    notifyParent({ type: 'ready', ...outcome, warning, pageLines });
  };
  const { password, tls } = options;
  const access = { ...(password && { password }), ...(tls && { tls }) };
  try {
    await hostCluster({ start, announce, access }, flags, globals);
  } finally {
    ready.file?.end(ready.hasStarted);
  }
}

/** Returns the startup message. With a data folder it omits the node count, which is unknown until the data is read. */
function startingText(options: ClusterOptions): string {
  const { ids, dataDir } = planCluster(options);
  return `starting ${dataDir === null ? pluralize(ids.length, 'node') : `with ${dataDir}`} ...`;
}

/**
 * Waits until the cluster is ready, and returns what to announce. A node that cannot start does not stop the others.
 * A timeout is fatal only in the background; otherwise it returns null.
 */
async function untilReady(cluster: LocalCluster, flags: UpFlags, printsWarning: boolean) {
  const waitMs = flags.waitTimeout * 1000;
  try {
    await cluster.waitUntil(isReadyBesideFailed, waitMs, 'the cluster to be ready');
  } catch (thrown) {
    const error = withAdvice(thrown, flags);
    const isAlone = failedNodes(cluster.view()).length === 0;
    if (process.connected && isAlone) throw error;
    const { code, message } = toErrorData(error);
    if (printsWarning && isAlone && code === 'LETO_TIMED_OUT') printError(withOwnCommand(message));
    if (isAlone) return null;
  }
  const status = cluster.status();
  const failure = describeFailedNodes(cluster);
  if (printsWarning && failure !== null) printError(withOwnCommand(failure));
  return { status, failure };
}

/** Adds a hint about the relevant flag to a timeout error. Returns any other error unchanged. */
function withAdvice(error: unknown, { speed }: Pick<UpFlags, 'speed'>): unknown {
  const { code, message } = toErrorData(error);
  if (code !== 'LETO_TIMED_OUT') return error;
  const advice = speed === 0 ? 'start it with a higher --speed' : 'allow more --wait-timeout';
  return new LetoError(code, `${message}; ${advice}`);
}

/** Describes the nodes that could not start, and how to replace them. Null when all nodes run. */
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
