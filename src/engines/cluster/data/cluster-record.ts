/** The file `cluster.json`, which records the nodes that belong to the data folder of a cluster (cluster-folder.ts). */

import { link, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { checkFormatVersion, decodeText, LetoError } from '../../../core/base/index.js';
import { isValidName } from '../../../core/control/index.js';
import {
  deleteFile,
  isMissing,
  listContent,
  pathExists,
  readUserFile,
  renamePath,
  syncFolder,
  typedFileBytesMax,
} from '../../../node/platform/index.js';

export const recordVersion = 1;
export const recordName = 'cluster.json';
const recordKind = {
  label: 'the file',
  bytesMax: typedFileBytesMax,
  code: 'LETO_DATA_UNWRITABLE',
} as const;

/** `nodes` and `former` keep their meaning in every version, so that any build can delete the data. */
export interface ClusterRecord {
  readonly formatVersion: number;
  readonly clusterId: string;
  readonly nodes: readonly string[];
  /** True once every node has created its data. From then on, an empty node folder is damage. */
  readonly isComplete: boolean;
  /**
   * The process that creates the data. It holds no lock on a node's data before that exists, so this keeps
   * release eeee35a, which knows no claim, out meanwhile.
   */
  readonly creator?: string | null;
  /** Nodes that were added later and may not have created their data yet. */
  readonly joining: readonly string[];
  /**
   * Nodes that were removed. Their data stays, since an id may only come back with its old data: a
   * server that lost its state could vote twice in a term (3.8).
   */
  readonly former: readonly string[];
}

/** Returns null when the folder has no record, and no fields when that is not JSON. */
export async function readFields(path: string): Promise<Partial<ClusterRecord> | null> {
  const file = join(path, recordName);
  if (!pathExists(file)) return null;
  try {
    // `repairAdvice` has users write the file, and TextEdit makes their quotes smart.
    const text = decodeText(readUserFile(file, recordKind).bytes).replace(/[“”„]/g, '"');
    return { ...JSON.parse(text) };
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}

/** @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for a newer version */
export async function toRecord(
  path: string,
  fields: Partial<ClusterRecord>,
): Promise<ClusterRecord> {
  const file = join(path, recordName);
  const advice = 'upgrade leto-cluster, or choose another --data-dir';
  checkFormatVersion(file, fields.formatVersion, recordVersion, advice);
  const { clusterId, nodes, joining, former, isComplete } = fields;
  const hasFields = typeof clusterId === 'string' && typeof isComplete === 'boolean';
  if (
    fields.formatVersion === recordVersion &&
    hasFields &&
    [nodes, joining, former].every(isNameList)
  )
    return fields as ClusterRecord;
  const message = `${file} is damaged; restore it from a backup, or choose another --data-dir`;
  throw new LetoError('LETO_DATA_DAMAGED', message + (await repairAdvice(path)));
}

export function isNameList(list: unknown): list is readonly string[] {
  return Array.isArray(list) && list.every((name) => typeof name === 'string' && isValidName(name));
}

/**
 * Says how to write a lost record again, from the identities of the nodes; empty when there are none. The user must
 * do it, because the folders do not show which nodes were removed, or whether a restore was finished.
 */
export async function repairAdvice(path: string): Promise<string> {
  const nodes: string[] = [];
  const clusterIds = new Set<unknown>();
  for (const name of (await listContent(path)).sort()) {
    const text = await readFile(join(path, name, 'node.json'), 'utf8').catch((error) =>
      isMissing(error) ? '' : null,
    );
    // The advice would leave out a node that cannot be read.
    if (text === null) return '';
    const [, clusterId, nodeId] = /"clusterId":"([\w-]+)","nodeId":"([\w-]+)"/.exec(text) ?? [];
    if (nodeId !== name) continue;
    nodes.push(name);
    clusterIds.add(clusterId);
  }
  if (clusterIds.size !== 1) return '';
  const [clusterId] = clusterIds;
  const record = {
    formatVersion: recordVersion,
    clusterId,
    nodes,
    joining: [],
    former: [],
    isComplete: true,
  };
  return (
    `. To keep the data of a cluster that has run there, write this line to ${join(path, recordName)} as plain text, ` +
    `with removed nodes moved to "former": ${JSON.stringify(record)}`
  );
}

/** A temporary folder need not be `isDurable`, because the first start after a power loss deletes it. */
export async function replaceRecord(
  path: string,
  record: ClusterRecord,
  { isDurable = true } = {},
): Promise<void> {
  const file = join(path, recordName);
  await writeFile(`${file}.new`, `${JSON.stringify(record)}\n`, { mode: 0o600, flush: isDurable });
  await renamePath(`${file}.new`, file);
  // After a power loss, an older record would take a node that lost its data for a new one.
  if (isDurable) await syncFolder(path);
}

/**
 * Writes the record of a new cluster, unless another one has written its own since the folder was read: a
 * link replaces no file.
 */
export async function writeFirstRecord(path: string, record: ClusterRecord): Promise<void> {
  const own = join(path, `${recordName}.${record.clusterId}.new`);
  await writeFile(own, `${JSON.stringify(record)}\n`, { mode: 0o600, flush: true });
  try {
    await link(own, join(path, recordName));
    await syncFolder(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw startingError(path);
    // Some file systems have no links.
    await replaceRecord(path, record);
  } finally {
    await deleteFile(own);
  }
}

export function startingError(path: string): LetoError {
  const message = `another cluster is starting with the data in ${path}; choose another --data-dir`;
  return new LetoError('LETO_DATA_LOCKED', message);
}
