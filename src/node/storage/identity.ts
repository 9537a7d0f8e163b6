/**
 * The identity file `node.json`, which records the node and cluster that own a data folder, and the minimum number of
 * writes that the data must contain. data-folder.ts decides when it is written.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32c, decodeText, jsonFields } from '../../core/base/index.ts';
import { isMissing } from '../platform/index.ts';
import { dataDamaged, dataForeign, dataOfNewerVersion, toDataError } from './data-errors.ts';
import { replaceFile } from './files/durable-file.ts';
import { formatVersion } from './leveldb/format-version.ts';

/**
 * The content of node.json. Its counts reveal lost files, which would otherwise go unnoticed: LevelDB treats a database
 * without files as empty, and a Raft log without its last file just looks shorter.
 */
export interface Identity {
  readonly formatVersion: number;
  readonly clusterId: string;
  readonly nodeId: string;
  /** A random id chosen when the data is created. The database stores the same id. */
  readonly storeId: string;
  /**
   * The number of log records synced when node.json was written. A log with fewer has lost data. The last entry's index
   * could not show that, because it also decreases when Raft truncates the log.
   */
  readonly writes: number;
  /** The number of LevelDB batches synced when node.json was written. A database with fewer has lost data. */
  readonly batches: number;
}

/**
 * Reads the identity in `folder`. Returns null when there is none.
 * @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for a newer version
 */
export async function readIdentity(folder: string): Promise<Identity | null> {
  const path = identityPath(folder);
  try {
    return parseIdentity(path, decodeText(await readFile(path)) ?? '');
  } catch (error) {
    if (isMissing(error)) return null;
    throw toDataError(path, error);
  }
}

/** Replaces the identity in `folder`, durably. */
export async function writeIdentity(
  folder: string,
  identity: Omit<Identity, 'formatVersion'>,
): Promise<void> {
  const { clusterId, nodeId, storeId, writes, batches } = identity;
  const content = { formatVersion, clusterId, nodeId, storeId, writes, batches };
  const checksum = checksumOf(content);
  await replaceFile(identityPath(folder), `${JSON.stringify({ ...content, checksum })}\n`);
}

/** @throws {LetoError} LETO_DATA_FOREIGN when the data belongs to another node or cluster */
export function checkOwner(
  folder: string,
  identity: Identity,
  owner: Pick<Identity, 'clusterId' | 'nodeId'>,
): void {
  const { clusterId, nodeId } = identity;
  if (clusterId !== owner.clusterId) {
    throw dataForeign(folder, `belongs to another cluster (${clusterId}, not ${owner.clusterId})`);
  }
  if (nodeId !== owner.nodeId) {
    throw dataForeign(folder, `belongs to another node (${nodeId}, not ${owner.nodeId})`);
  }
}

export function identityPath(folder: string): string {
  return join(folder, 'node.json');
}

function parseIdentity(path: string, text: string): Identity {
  const { checksum, ...content } = jsonFields(text);
  if (checksum === undefined) throw dataDamaged(path, 'it is not valid JSON with a checksum');
  if (checksum !== checksumOf(content)) throw dataDamaged(path, 'its checksum is wrong');
  const { formatVersion: found } = content;
  // Format version 1 of node.json has no `batches` field: it counted LevelDB batches in `writes`.
  if (found === 1) return { ...content, batches: 0 } as unknown as Identity;
  if (found !== formatVersion) throw dataOfNewerVersion(path, found, formatVersion);
  return content as unknown as Identity;
}

/**
 * Returns the checksum of all other fields. The algorithm must never change; otherwise a damaged
 * file would look like one of another version.
 */
function checksumOf(content: object): number {
  return crc32c(Buffer.from(JSON.stringify(content)));
}
