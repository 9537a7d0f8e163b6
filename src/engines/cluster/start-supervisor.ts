/** Starts the `raft` engine: opens the data folder and starts the nodes. Cleans up if that fails. */

import type { ClusterPlan } from '../../core/control/index.js';
import { openClusterFolder } from './data/cluster-folder.js';
import { deleteAbandonedFolders } from './data/temporary-folders.js';
import { checkDescriptors, explainShortage } from './descriptor-need.js';
import type { ClusterEngine } from './engine.js';
import { Supervisor } from './supervisor.js';
import { DiskThread } from './threads/disk-thread.js';
import type { Threads } from './threads/threads.js';

export async function startSupervisor(plan: ClusterPlan, threads: Threads): Promise<ClusterEngine> {
  // Start the disk thread first, because it has the most to do before a node can run.
  DiskThread.start(threads.disk);
  const folder = await openClusterFolder(plan).catch((error) => {
    throw explainShortage(error, plan.ids.length);
  });
  let supervisor: Supervisor | null = null;
  try {
    checkDescriptors(folder.ids.length, plan.transport);
    supervisor = new Supervisor(plan, folder, threads);
    await Promise.all([supervisor.start(), deleteAbandonedFolders()]);
    return supervisor;
  } catch (error) {
    try {
      supervisor?.board.close();
      await supervisor?.endNodes(true);
      await folder.discardIfNew();
    } finally {
      await folder.close();
    }
    throw explainShortage(error, folder.ids.length);
  }
}
