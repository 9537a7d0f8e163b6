/** Starts a cluster for a user of the library. */

// biome-ignore-all lint/complexity/noArguments: a rest parameter for what is refused would show in the public types.

import {
  type ClusterOptions,
  checkArgumentCount,
  findPasswordOverride,
  isReadyBesideFailed,
  planCluster,
} from '../../core/control/index.ts';
import { connectToRelay, LocalCluster } from '../../engines/cluster/index.ts';
import { Cluster } from './cluster.ts';
import { toLibraryError } from './library-words.ts';
import { addOpenCluster, closeCluster, keepAliveDuring, placeOfCaller } from './open-clusters.ts';
import { checkOptions, type StartOptions } from './options.ts';
import { shareCluster } from './shared-clusters.ts';

/** A test's application meets the failovers of a managed Redis unless the test asks for milder ones. */
const libraryDefaults = { preset: 'managed-redis', port: 0 } as const;
/** The timeout for a new cluster to become ready. A cluster with slow elections gets a longer timeout. */
const readyMsMax = 30_000;
/** The startup timeout is at least this many election timeouts, so that a slowed cluster has time to elect a leader. */
const electionsMax = 5;

/**
 * Starts a cluster in this process and resolves when it serves clients: by default three nodes on free
 * ports, whose data is deleted at the end. With a `name`, other processes find it: see `connectCluster`.
 *
 * The cluster fails over as a managed Redis does: see the option `preset`. Give your application `cluster.primaryUrl`.
 *
 * A name that another open cluster of this process has is refused, so give each project of a Vitest workspace its own.
 * If a cluster of another process has the name, `startCluster` prints a warning. The name then refers to the new
 * cluster within this run, and to the older one elsewhere, such as in another terminal.
 *
 * You can also start a cluster in a file that Node preloads with `--import` or `--require`. This does not start
 * clusters recursively, because the cluster's own threads do not run preloaded files. Under `node --test`, each test
 * file then gets a separate cluster.
 *
 * The cluster keeps the process alive only while one of its methods or a command from `client()` is pending, or while
 * you listen to the cluster with `events()`, `watch()` or `onLines()`. If the process is killed, its temporary data is
 * deleted the next time you start a cluster.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_PORT_TAKEN, LETO_DATA_UNWRITABLE, LETO_DATA_FOREIGN,
 * LETO_DATA_LOCKED, LETO_DATA_DAMAGED, LETO_LEVELDB_MISSING, LETO_CLUSTER_RUNNING, LETO_TIMED_OUT; the reason of
 * `signal` when it aborts
 * @example await using cluster = await startCluster({ nodes: 5 });
 */
export async function startCluster(options: StartOptions = {}): Promise<Cluster> {
  checkArgumentCount('startCluster', arguments, 1);
  const place = placeOfCaller(startCluster);
  const { signal, ...given } = { ...libraryDefaults, ...checkOptions(options) };
  signal?.throwIfAborted();
  try {
    return await keepAliveDuring(async () => {
      const cluster = await LocalCluster.start(given, { letProcessEnd: true });
      addOpenCluster(cluster, place);
      await untilReady(cluster, given, signal);
      const override = findPasswordOverride(cluster.view().events);
      if (override !== null) process.emitWarning(override, 'LetoWarning');
      const settings = await cluster.clientSettings();
      const faults = await connectToRelay(cluster.board, settings.faultAddress);
      if (given.name !== undefined) await shareOrClose(cluster);
      return new Cluster(cluster, settings, faults);
    });
  } catch (error) {
    throw toLibraryError(error);
  }
}

async function shareOrClose(cluster: LocalCluster): Promise<void> {
  try {
    await shareCluster(cluster, () => void closeCluster(cluster, {}).catch(() => {}));
  } catch (error) {
    await closeCluster(cluster, {});
    throw error;
  }
}

/** Waits until the cluster is ready, and closes it on failure. Aborting `signal` closes it even after startup. */
async function untilReady(
  cluster: LocalCluster,
  options: ClusterOptions,
  signal: AbortSignal | undefined,
): Promise<void> {
  const close = () => closeCluster(cluster, { force: true });
  signal?.addEventListener('abort', close, { once: true });
  try {
    signal?.throwIfAborted();
    const { speed, electionTimeoutMsMax } = planCluster(options);
    if (speed === 0) return;
    const timeoutMs = Math.max(readyMsMax, (electionsMax * electionTimeoutMsMax) / speed);
    await cluster.waitUntil(isReadyBesideFailed, timeoutMs, 'the cluster to be ready');
  } catch (error) {
    await close();
    signal?.throwIfAborted();
    throw error;
  }
}
