/** The file `cluster.json`, which records the nodes that belong to the data folder of a cluster (cluster-folder.ts). */

import { link, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { checkFormatVersion, decodeText, jsonFields, LetoError } from '../../../core/base/index.ts';
import { isValidName } from '../../../core/control/index.ts';
import {
  deleteFile,
  isMissing,
  listContent,
  pathExists,
  privateMode,
  readUserFile,
  renamePath,
  syncFolderInPool,
  typedFileBytesMax,
} from '../../../node/platform/index.ts';

export const recordVersion = 1;
export const recordName = 'cluster.json';
const recordKind = {
  label: 'the file',
  bytesMax: typedFileBytesMax,
  code: 'LETO_DATA_UNWRITABLE',
} as const;

/**
 * The content of cluster.json. Every format version keeps the fields `nodes` and `former`, so that any release can find
 * the nodes' data in order to delete it.
 */
export interface ClusterRecord {
  readonly formatVersion: number;
  readonly clusterId: string;
  readonly nodes: readonly string[];
  /** True once every node has created its data. From then on, an empty node folder means that data was lost. */
  readonly isComplete: boolean;
  /** Nodes that were added to the running cluster, and may not have created their data yet. */
  readonly joining: readonly string[];
  /**
   * Nodes that were removed. Their data is kept, because an id may only rejoin with its old data: a server that lost
   * its state could vote twice in a term (dissertation 3.8).
   */
  readonly former: readonly string[];
  /** Nodes that are being added as voters, until their promotion is committed. Absent when there is none. */
  readonly promoting?: readonly string[] | undefined;
}

/** Parses the folder's cluster.json. Returns null if it is missing, and `{}` if it is not valid JSON. */
export async function readFields(path: string): Promise<Partial<ClusterRecord> | null> {
  const file = join(path, recordName);
  if (!pathExists(file)) return null;
  // Accept smart quotes: users may write this file by hand (see `repairAdvice`), and TextEdit inserts them.
  const text = decodeText(readUserFile(file, recordKind).bytes) ?? '';
  return jsonFields(text.replace(/[\u201c-\u201e]/g, '"'));
}

/** @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for a newer version */
export async function toRecord(
  path: string,
  fields: Partial<ClusterRecord>,
): Promise<ClusterRecord> {
  const file = join(path, recordName);
  const advice = 'upgrade leto-cluster, or choose another --data-dir';
  checkFormatVersion(file, fields.formatVersion, recordVersion, advice);
  const { clusterId, nodes, joining, former, promoting = [], isComplete } = fields;
  const hasFields = typeof clusterId === 'string' && typeof isComplete === 'boolean';
  if (
    fields.formatVersion === recordVersion &&
    hasFields &&
    [nodes, joining, former, promoting].every(isNameList)
  )
    return fields as ClusterRecord;
  const message = `${file} is damaged; restore it from a backup, or choose another --data-dir`;
  throw new LetoError('LETO_DATA_DAMAGED', message + (await repairAdvice(path)));
}

export function isNameList(list: unknown): list is readonly string[] {
  return Array.isArray(list) && list.every((name) => typeof name === 'string' && isValidName(name));
}

/**
 * Returns instructions for rebuilding a lost cluster.json from the node.json files, or '' if they do not suffice. The
 * repair is manual because the folders do not show which nodes were removed, or whether a restore finished.
 */
export async function repairAdvice(path: string): Promise<string> {
  const nodes: string[] = [];
  const clusterIds = new Set<unknown>();
  for (const name of (await listContent(path)).sort()) {
    const text = await readFile(join(path, name, 'node.json')).then(decodeText, (error) =>
      isMissing(error) ? '' : null,
    );
    // Give no advice if a node.json is unreadable, because the suggested cluster.json would omit that node.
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

/** Replaces cluster.json atomically. `isDurable: false` skips fsync, for temporary data that is never reopened. */
export async function replaceRecord(
  path: string,
  record: ClusterRecord,
  { isDurable = true } = {},
): Promise<void> {
  const file = join(path, recordName);
  await writeFile(`${file}.new`, `${JSON.stringify(record)}\n`, {
    mode: privateMode,
    flush: isDurable,
  });
  await renamePath(`${file}.new`, file);
  // Sync the rename. Otherwise a power loss could bring back an older cluster.json that lists a node as having no data
  // yet, and a loss of that node's data would go unnoticed.
  if (isDurable) await syncFolderInPool(path);
}

/**
 * Writes the record of a new cluster. Fails if another cluster has written one in the meantime: the file is put in
 * place with a hard link, which, unlike a rename, never overwrites.
 */
export async function writeFirstRecord(path: string, record: ClusterRecord): Promise<void> {
  const own = join(path, `${recordName}.${record.clusterId}.new`);
  await writeFile(own, `${JSON.stringify(record)}\n`, { mode: privateMode, flush: true });
  try {
    await link(own, join(path, recordName));
    await syncFolderInPool(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw startingError(path);
    // Fall back to a rename, because some file systems have no hard links.
    await replaceRecord(path, record);
  } finally {
    await deleteFile(own);
  }
}

export function startingError(path: string): LetoError {
  const message = `another cluster is starting with the data in ${path}; choose another --data-dir`;
  return new LetoError('LETO_DATA_LOCKED', message);
}
