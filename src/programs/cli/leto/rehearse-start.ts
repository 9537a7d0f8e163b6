/** Tries the ports and the folder of a node without data, before it does anything that other members would remember. */

import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { DiskHandle } from '../../../engines/cluster/index.ts';
import { deleteFolder, deleteFolderIfEmpty, listen } from '../../../node/platform/index.ts';
import { diskWorker } from '../own-files.ts';
import { type LetoPlan, toLetoNodeSettings } from './plan.ts';

/** @throws {LetoError} what the start itself would throw, such as LETO_PORT_TAKEN or LETO_DATA_UNWRITABLE */
export async function rehearseStart(plan: LetoPlan): Promise<void> {
  const { portFlags, clusterId, id: nodeId } = toLetoNodeSettings(plan, 'rehearsal');
  const addresses = { resp: plan.listen, http: plan.http, raft: plan.raftBind };
  const servers = [];
  const hadFolder = existsSync(plan.folder);
  // After a crash, data in the folder itself would pass for the data that the member has lost.
  const folder = join(plan.folder, '.leto-trial');
  const disk = new DiskHandle(diskWorker, { folder, clusterId, nodeId, isNew: true, voters: [] });
  try {
    await disk.opened;
    for (const kind of ['resp', 'http', 'raft'] as const) {
      const server = createServer((socket) => socket.destroy());
      servers.push(server);
      if (addresses[kind]) await listen(server, { ...addresses[kind], flag: portFlags[kind] });
    }
  } finally {
    for (const server of servers) server.close();
    await disk.close();
    await deleteFolder(folder).catch(() => {});
    if (!hadFolder) await deleteFolderIfEmpty(plan.folder).catch(() => {});
  }
}
