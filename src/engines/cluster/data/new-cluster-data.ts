/** Creates the data of a cluster that has not run yet, for `leto-cluster restore`. */

import { join } from 'node:path';
import { LetoError } from '../../../core/base/index.ts';
import { planCluster } from '../../../core/control/index.ts';
import { openClusterFolder } from './cluster-folder.ts';

interface NewNode {
  readonly nodeId: string;
  readonly folder: string;
}

/**
 * Creates the folder of a cluster with `nodes` nodes, for `startCluster` to open later. `fill` writes their data; if it
 * fails, everything is deleted. If the process is killed midway, the leftovers cannot be started: a mix of nodes with
 * and without the data would elect a leader and diverge forever.
 * @throws {LetoError} LETO_BAD_OPTION; LETO_DATA_UNWRITABLE or LETO_DATA_FOREIGN, also when the folder is not empty;
 * LETO_DATA_LOCKED
 */
export async function createClusterData<T>(
  { dataDir, nodes }: { readonly dataDir: string; readonly nodes: number },
  fill: (clusterId: string, nodes: readonly NewNode[]) => Promise<T>,
): Promise<T> {
  const plan = planCluster({ dataDir, nodes });
  const folder = await openClusterFolder(plan, { isRecordedLast: true });
  try {
    if (!folder.isNew) throw folderInUse(folder.path);
    const result = await fill(
      folder.clusterId,
      folder.ids.map((nodeId) => ({ nodeId, folder: join(folder.path, nodeId) })),
    );
    await folder.markComplete();
    return result;
  } catch (error) {
    await folder.discardIfNew();
    throw error;
  } finally {
    await folder.close();
  }
}

function folderInUse(path: string): LetoError {
  const message = `${path} holds a cluster already, and a restore replaces none; choose another --data-dir`;
  return new LetoError('LETO_DATA_UNWRITABLE', message);
}
