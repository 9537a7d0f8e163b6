/**
 * Lets a test run reach the cluster that it started, even if another run uses the same name. That cluster has a second
 * control socket at a unique path, which the run's threads and child processes inherit in LETO_CLUSTER_SOCKETS.
 */

import type { Socket } from 'node:net';
import { join } from 'node:path';
import { badOption, jsonFields } from '../../../core/base/index.ts';
import type { HostedCluster } from '../../../core/control/index.ts';
import { connectLocally, fitsSocket } from '../../../node/platform/index.ts';
import { createTemporaryFolder, deleteTemporaryFolder } from '../data/temporary-folders.ts';
import { ControlSocket } from './control-socket.ts';
import { clusterHome, unreachableError } from './home.ts';

/**
 * Serves `cluster` to this run under `name`. Resolves with a function that ends this.
 * @throws if the temporary folder cannot hold a socket
 */
export async function serveWithinRun(
  name: string,
  cluster: HostedCluster,
  onDown: () => void,
): Promise<() => Promise<void>> {
  const key = clusterHome(name);
  const folder = await createTemporaryFolder();
  const path = join(folder, 'sock');
  const socket = new ControlSocket(onDown);
  try {
    if (!fitsSocket(path))
      throw badOption(`${path} is too long for a socket; set TMPDIR to a shorter path`);
    await socket.listen(path);
  } catch (error) {
    await deleteTemporaryFolder(folder);
    throw error;
  }
  socket.unref();
  socket.serve(cluster);
  writePaths({ ...readPaths(), [key]: path });
  return () => {
    const { [key]: current, ...others } = readPaths();
    if (current === path) writePaths(others);
    return socket.close(() => deleteTemporaryFolder(folder));
  };
}

/** Resolves with null if this run has no running cluster of that name. @throws {LetoError} LETO_CLUSTER_UNREACHABLE */
export async function connectWithinRun(name: string): Promise<Socket | null> {
  const path = readPaths()[clusterHome(name)];
  if (typeof path !== 'string') return null;
  return connectLocally(path).catch((error) => {
    throw unreachableError(name, path, error);
  });
}

/** The keys are the clusters' home folders, so another LETO_CLUSTER_HOME has other names here too. */
function readPaths(): Readonly<Record<string, unknown>> {
  return jsonFields(process.env.LETO_CLUSTER_SOCKETS ?? '');
}

function writePaths(paths: Readonly<Record<string, unknown>>): void {
  if (Object.keys(paths).length > 0) process.env.LETO_CLUSTER_SOCKETS = JSON.stringify(paths);
  else delete process.env.LETO_CLUSTER_SOCKETS;
}
