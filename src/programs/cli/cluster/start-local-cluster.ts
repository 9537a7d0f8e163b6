/** Starts a cluster in a process that belongs to `leto-cluster`, where V8 may be tuned for it. */

import type { ClusterOptions } from '../../../core/control/index.js';
import { LocalCluster } from '../../../engines/cluster/index.js';
import { setV8Flags } from '../shell/v8-flags.js';

/**
 * `whileLoading` is called when the threads begin to load their code, and this thread has nothing to do.
 * @throws {LetoError} as `LocalCluster.start` does
 */
export function startLocalCluster(
  options: ClusterOptions,
  whileLoading = () => {},
): Promise<LocalCluster> {
  return LocalCluster.start(options, { onLoading: whileLoading, onLoaded: setV8Flags });
}
