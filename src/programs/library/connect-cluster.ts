/** Connects a user of the library to a cluster that runs elsewhere. */

// biome-ignore-all lint/complexity/noArguments: a rest parameter for what is refused would show in the public types.

import { LetoError } from '../../core/base/index.ts';
import {
  checkArgumentCount,
  checkName,
  checkOptionNames,
  defaultClusterName,
  isOptionsObject,
} from '../../core/control/index.ts';
import { ConnectedCluster, connectToRelay } from '../../engines/cluster/index.ts';
import { Cluster } from './cluster.ts';
import { toLibraryError } from './library-words.ts';
import { keepAliveDuring } from './open-clusters.ts';
import { checkOptions } from './options.ts';

export interface ConnectOptions {
  /** The `name` that was given to `startCluster`, or the `--name` of `leto-cluster up`. The default is `default`. */
  readonly name?: string;
}

/**
 * Connects to a cluster that runs in any process on this machine, such as the global set-up of a test suite. The result
 * has the same API as that of `startCluster`, but `close()` only disconnects. If several clusters have the name, it
 * chooses the one that this process, or a process that started this one, has started.
 *
 * On an object from `connectCluster`, `view()` and `status()` can lag slightly behind the cluster. For example, just
 * after an election they may still show the old leader. The wait methods, such as `waitForLeader()`, do not lag in this
 * way.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_NO_SUCH_CLUSTER, LETO_CLUSTER_UNREACHABLE, LETO_DATA_FOREIGN when another
 * version of this package runs the cluster
 * @example await using cluster = await connectCluster({ name: 'shared' });
 */
export async function connectCluster(options: ConnectOptions = {}): Promise<Cluster> {
  checkArgumentCount('connectCluster', arguments, 1);
  if (isOptionsObject(options)) checkOptionNames(options, ['name']);
  const { name = defaultClusterName } = checkOptions(options);
  try {
    checkName(name);
    return await keepAliveDuring(() => connect(name));
  } catch (error) {
    if (!(error instanceof LetoError)) throw error;
    if (error.code === 'LETO_BAD_OPTION') throw toLibraryError(error);
    if (error.code !== 'LETO_NO_SUCH_CLUSTER') throw error;
    throw new LetoError(error.code, `${error.message}, or startCluster({ name: '${name}' })`);
  }
}

async function connect(name: string): Promise<Cluster> {
  const cluster = await ConnectedCluster.connect(name);
  try {
    const { board, clientSettings } = cluster;
    return new Cluster(
      cluster,
      clientSettings,
      await connectToRelay(board, clientSettings.faultAddress),
    );
  } catch (error) {
    await cluster.close();
    throw error;
  }
}
