/**
 * Verifies and describes a node's data folder, for `leto -verify`. The checks are in node/storage. The log is also
 * replayed, because only the state machine can detect entries written by a newer version.
 */

import { LetoError } from '../../core/base/index.ts';
import { readOwner, verifyFolder } from '../storage/index.ts';
import { Replay } from './backup.ts';

/**
 * Returns a description of the data of node `id` in `folder`, as lines. Changes nothing.
 * @throws {LetoError} as `verifyFolder` does, and LETO_DATA_FOREIGN for the data of another node
 */
export async function describeData(id: string, folder: string): Promise<string[]> {
  const { identity, configuration, ...data } = await verifyFolder(folder, new Replay());
  if (identity.nodeId !== id) {
    const message =
      `${folder} holds data of ${identity.nodeId}, not of ${id}; ` + `choose the -raftdir of ${id}`;
    throw new LetoError('LETO_DATA_FOREIGN', message);
  }
  const { hardState, snapshot, base, lastIndex, writes, runCount } = data;
  const { voters, learners, addresses = {} } = configuration;
  const describe = (member: string) => [member, addresses[member] ?? []].flat().join(' at ');
  return [
    `${id} of cluster ${identity.clusterId}, in ${folder}`,
    `format version ${identity.formatVersion}, ${writes} writes`,
    `term ${hardState.currentTerm}, ${voteText(hardState.votedFor)}`,
    `snapshot at index ${snapshot.lastIncluded.index} of term ${snapshot.lastIncluded.term}, ` +
      `${snapshot.bytes} bytes in ${snapshot.chunkCount} chunks`,
    `${logText(base.index, lastIndex)}, in ${runCount} runs`,
    `voters: ${voters.map(describe).join(', ') || 'none'}`,
    ...(learners.length > 0 ? [`learners: ${learners.map(describe).join(', ')}`] : []),
    'ok',
  ];
}

function voteText(votedFor: string | null): string {
  return votedFor === null ? 'no vote' : `voted for ${votedFor}`;
}

function logText(baseIndex: number, lastIndex: number): string {
  return baseIndex === lastIndex ? 'log is empty' : `log from ${baseIndex + 1} to ${lastIndex}`;
}

/**
 * Returns the id of the cluster that the data in `folder` belongs to; null when there is no data.
 * @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for another format version
 */
export async function clusterIdIn(folder: string): Promise<string | null> {
  const identity = await readOwner(folder);
  return identity?.clusterId ?? null;
}

/**
 * Returns the id of the node whose data is in `folder`; null when there is no data.
 * @throws {LetoError} as `clusterIdIn` does
 */
export async function nodeIdIn(folder: string): Promise<string | null> {
  const identity = await readOwner(folder);
  return identity?.nodeId ?? null;
}

/**
 * Returns the store id of the data in `folder`; null when there is no data.
 * @throws {LetoError} as `clusterIdIn` does
 */
export async function storeIdIn(folder: string): Promise<string | null> {
  const identity = await readOwner(folder);
  return identity?.storeId ?? null;
}
