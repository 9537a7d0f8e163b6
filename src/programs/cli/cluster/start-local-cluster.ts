/** Starts a cluster for the `leto-cluster` CLI, which owns its process: its umask, its signals and V8's flags. */

import type { ClusterOptions } from '../../../core/control/index.ts';
import { LocalCluster } from '../../../engines/cluster/index.ts';
import { createOnlyPrivateFiles } from '../../../node/platform/index.ts';
import type { ProcessShutdown } from '../shell/process-shutdown.ts';
import { setV8Flags } from '../shell/v8-flags.ts';

/**
 * Starts a cluster and tunes V8. `whileLoading` can use this thread's idle time while the node threads load.
 * @throws {LetoError} whatever `LocalCluster.start` throws
 */
export function startLocalCluster(
  options: ClusterOptions,
  whileLoading = () => {},
): Promise<LocalCluster> {
  createOnlyPrivateFiles();
  return LocalCluster.start(options, {
    onLoading: whileLoading,
    onLoaded: setV8Flags,
    handlesSuspension: true,
  });
}

/** Starts the cluster of `bench`, `stress` or `check`. It flushes even temporary data, and `shutdown` closes it. */
export async function startMeasuredCluster(options: ClusterOptions, shutdown: ProcessShutdown) {
  const cluster = await startLocalCluster({ ...options, port: 0, flush: true });
  shutdown.setTarget(cluster);
  return cluster;
}
