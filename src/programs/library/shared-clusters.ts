/** Lets other processes find a cluster of the library by its name, as they find one of `leto-cluster up`. */

import { thrownMessage } from '../../core/base/index.js';
import { ControlServer, type LocalCluster } from '../../engines/cluster/index.js';

const shared = new Map<string, { cluster: LocalCluster; server: ControlServer }>();

/**
 * Opens the cluster's control socket. A cluster needs none to work, so if that fails, for example because another
 * cluster has the name, this only warns. `onDown` is called for `leto-cluster down`.
 */
export async function shareCluster(cluster: LocalCluster, onDown: () => void): Promise<void> {
  const { name } = cluster;
  let server: ControlServer | undefined;
  try {
    server = await ControlServer.claim(name, onDown);
    server.endWithProcess();
    await server.serve(cluster);
    shared.set(name, { cluster, server });
    if (cluster.isClosed) await unshareName(name);
  } catch (error) {
    await server?.release(false).catch(() => {});
    const isTaken = (error as { code?: string }).code === 'LETO_CLUSTER_RUNNING';
    const why = isTaken ? 'another cluster has that name' : thrownMessage(error);
    const message = `connectCluster and the verbs will not find this cluster as ${name}: ${why}`;
    process.emitWarning(message, 'LetoWarning');
  }
}

export async function unshareCluster(cluster: object): Promise<void> {
  for (const [name, owner] of shared) if (owner.cluster === cluster) await unshareName(name);
}

export async function unshareName(name: string): Promise<void> {
  const server = shared.get(name)?.server;
  shared.delete(name);
  // What remains is a socket on which nobody listens, which the next cluster of this name replaces.
  await server?.release(false).catch(() => {});
}
