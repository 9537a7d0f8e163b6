/** Lets other processes find a cluster of the library by its name, as they find one of `leto-cluster up`. */

import { LetoError, thrownMessage } from '../../core/base/index.ts';
import { ControlServer, type LocalCluster, serveWithinRun } from '../../engines/cluster/index.ts';

type Release = () => Promise<void>;

interface Sharing {
  readonly cluster: LocalCluster;
  /** Resolves once the cluster's sockets are open, with a function for each that closes it. */
  readonly opened: Promise<readonly Release[]>;
}

const shared = new Map<string, Sharing>();

/**
 * Opens the cluster's control sockets. If that fails, this only warns, because the cluster works without them, and
 * `connectCluster` then fails by itself. `onDown` is called for `leto-cluster down`.
 * @throws {LetoError} LETO_CLUSTER_RUNNING if the tests of this run would find another cluster by the name, so that
 * their faults and `reset()` would hit that one
 */
export async function shareCluster(cluster: LocalCluster, onDown: () => void): Promise<void> {
  const { name } = cluster;
  // A cluster that is closing no longer needs its name.
  const earlier = shared.get(name)?.cluster;
  if (earlier?.isClosed) await unshareCluster(earlier);
  if (shared.has(name)) throw nameTakenError(name, 'in this process; give each its own name');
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
    const isTaken = (machine.reason as { code?: string }).code === 'LETO_CLUSTER_RUNNING';
    const why = isTaken ? 'another cluster has that name' : thrownMessage(machine.reason);
    if (run.status === 'fulfilled') warnNotFound('programs outside this run', name, why);
    else if (isTaken)
      throw nameTakenError(name, `and this run would find that one: ${thrownMessage(run.reason)}`);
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

function nameTakenError(name: string, detail: string): LetoError {
  return new LetoError(
    'LETO_CLUSTER_RUNNING',
    `a cluster named ${name} is already running ${detail}`,
  );
}

function warnNotFound(who: string, name: string, why: string): void {
  process.emitWarning(`${who} will not find this cluster as ${name}: ${why}`, 'LetoWarning');
}

export async function unshareCluster(cluster: object): Promise<void> {
  for (const [name, sharing] of shared) {
    if (sharing.cluster !== cluster) continue;
    shared.delete(name);
    // After a failure, there remains a socket on which nobody listens, which the next cluster of this name replaces.
    for (const release of await sharing.opened.catch(() => [])) await release().catch(() => {});
    return;
  }
}
