/**
 * Implements `leto -init`, which makes creating a cluster a separate step. All nodes can then run with -cluster-id and
 * -join, and so never create a second cluster by accident.
 */

import { randomUUID } from 'node:crypto';
import { assertPresent, LetoError } from '../../../core/base/index.ts';
import { formatAddress } from '../../../core/control/index.ts';
import { DiskHandle } from '../../../engines/cluster/index.ts';
import { clusterIdIn, probePort } from '../../../node/runtime/index.ts';
import { diskWorker } from '../own-files.ts';
import { restore } from './backup.ts';
import { askForCluster, noClusterYet } from './join.ts';
import { checkOwnData } from './named-cluster.ts';
import { initialMembers, type LetoPlan } from './plan.ts';

/**
 * Initializes the data folder as a new single-node cluster, unless it already holds data. Returns the cluster id.
 * @throws {LetoError} LETO_NODE_STATE when -cluster-id or -join names an existing cluster; LETO_DATA_...
 */
export async function initCluster(plan: LetoPlan, backupFile: string | undefined): Promise<string> {
  const own = await clusterIdIn(plan.folder);
  if (own !== null && backupFile === undefined) {
    checkOwnData(plan, own);
    return own;
  }
  await checkThereIsNoCluster(plan);
  const alone = { ...plan, join: null };
  await (backupFile === undefined ? createData(alone) : restore(alone, backupFile));
  return assertPresent(await clusterIdIn(plan.folder), 'the new data names no cluster');
}

async function checkThereIsNoCluster({ clusterId, join, protection }: LetoPlan): Promise<void> {
  if (clusterId) throw secondClusterError(`this node belongs to the cluster ${clusterId}`);
  if (!join) return;
  const limits = { retryMsMax: 0, signal: new AbortController().signal };
  const member = { ...join, ...protection };
  const running = await askForCluster(member, limits).catch(async (error) => {
    if (!(error instanceof LetoError && error.code === 'LETO_TIMED_OUT')) throw error;
    if (error.message.includes(noClusterYet)) return null;
    if ((await probePort(join, member.tls)) !== 'silent') return null;
    throw secondClusterError(`${formatAddress(join)} accepts connections, but is silent`);
  });
  if (running) throw secondClusterError(`the cluster ${running} runs at ${formatAddress(join)}`);
}

async function createData(plan: LetoPlan): Promise<void> {
  const identity = { folder: plan.folder, nodeId: plan.id, clusterId: randomUUID() };
  const disk = new DiskHandle(diskWorker, { ...identity, isNew: true, ...initialMembers(plan) });
  await disk.opened;
  await disk.close();
}

function secondClusterError(reason: string): LetoError {
  const message = `-init would create a second cluster: ${reason}; start the node without -init, and it joins`;
  return new LetoError('LETO_NODE_STATE', message);
}
