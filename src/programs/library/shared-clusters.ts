/** Lets other processes find a cluster of the library by its name, as they find one of `leto-cluster up`. */

import { badOption, thrownMessage } from '../../core/base/index.ts';
import { ControlServer, type LocalCluster, serveWithinRun } from '../../engines/cluster/index.ts';

type Release = () => Promise<void>;

interface Sharing {
  readonly cluster: LocalCluster;
  /** Resolves once the cluster's sockets are open, with a function for each that closes it. */
  readonly opened: Promise<readonly Release[]>;
}

const shared = new Map<string, Sharing>();
/** The open clusters whose name was taken in this process. */
const namesakes = new Map<object, string>();
const nameTaken = 'another cluster has that name';

/**
 * Opens the cluster's control sockets. A cluster needs none to work, so if that fails, for example because another
 * cluster has the name, this only warns. `onDown` is called for `leto-cluster down`.
 */
export async function shareCluster(cluster: LocalCluster, onDown: () => void): Promise<void> {
  const { name } = cluster;
  if (shared.has(name)) {
    if (!cluster.isClosed) namesakes.set(cluster, name);
    return warnNotFound('connectCluster and the subcommands', name, `${nameTaken} in this process`);
  }
  const opened = openSockets(cluster, onDown);
  shared.set(name, { cluster, opened });
  await opened;
  if (cluster.isClosed) await unshareCluster(cluster);
}

async function openSockets(cluster: LocalCluster, onDown: () => void): Promise<Release[]> {
  const { name } = cluster;
  const results = await Promise.allSettled([
    serveToMachine(cluster, onDown),
    serveWithinRun(name, cluster, onDown),
  ]);
  const [machine, run] = results;
  if (machine.status === 'rejected') {
    const why = describeFailure(machine.reason);
    if (run.status === 'fulfilled') warnNotFound('programs outside this run', name, why);
    else
      warnNotFound(
        'connectCluster and the subcommands',
        name,
        `${why}; ${thrownMessage(run.reason)}`,
      );
  }
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}

async function serveToMachine(cluster: LocalCluster, onDown: () => void): Promise<Release> {
  const server = await ControlServer.claim(cluster.name, onDown);
  try {
    await server.giveToTest();
    await server.serve(cluster);
    return () => server.release(false);
  } catch (error) {
    await server.release(false).catch(() => {});
    throw error;
  }
}

function describeFailure(error: unknown): string {
  const isTaken = (error as { code?: string }).code === 'LETO_CLUSTER_RUNNING';
  return isTaken ? nameTaken : thrownMessage(error);
}

function warnNotFound(who: string, name: string, why: string): void {
  process.emitWarning(`${who} will not find this cluster as ${name}: ${why}`, 'LetoWarning');
}

/**
 * Refuses a name that may mean either of two clusters, because faults and `reset()` would hit the wrong one.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkUnambiguous(name: string): void {
  if (!namesakes.values().some((other) => other === name)) return;
  throw badOption(`this process has started two clusters as ${name}; give each its own name`);
}

export async function unshareCluster(cluster: object): Promise<void> {
  namesakes.delete(cluster);
  for (const [name, sharing] of shared) {
    if (sharing.cluster !== cluster) continue;
    shared.delete(name);
    // After a failure, there remains a socket on which nobody listens, which the next cluster of this name replaces.
    for (const release of await sharing.opened) await release().catch(() => {});
    return;
  }
}
