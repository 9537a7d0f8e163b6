/**
 * The data folder of a cluster: a subfolder per node (see node/storage/data-folder.ts), and a record that lists the
 * nodes (cluster-record.ts). The folder is held exclusively from `openClusterFolder` until `close`.
 */

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { badOption, LetoError } from '../../../core/base/index.ts';
import { type ClusterPlan, type NodeId, nodeId } from '../../../core/control/index.ts';
import {
  claimFolder,
  createFolder,
  deleteFile,
  deleteFolder,
  deleteFolderIfEmpty,
  type Lock,
  listContent,
  pathExists,
  unwritableError,
  userPath,
} from '../../../node/platform/index.ts';
import {
  type ClusterRecord,
  isNameList,
  readFields,
  recordName,
  recordVersion,
  repairAdvice,
  replaceRecord,
  startingError,
  toRecord,
  writeFirstRecord,
} from './cluster-record.ts';
import { FolderPlace } from './folder-place.ts';
import { closeTemporaryFolder, createTemporaryFolder } from './temporary-folders.ts';

const dataDirAdvice = 'choose another --data-dir';

interface FolderOrigin {
  readonly isTemporary: boolean;
  /** True when the folder held no cluster before it was opened. */
  readonly isNew: boolean;
  /** True when the folder did not exist before. */
  readonly isFolderNew: boolean;
  /** The lock on the folder. Null for a temporary folder, which temporary-folders.ts locks. */
  readonly claim: Lock | null;
  readonly place: FolderPlace;
}

export class ClusterFolder {
  readonly path: string;
  /** True when `close` deletes the folder. */
  readonly isTemporary: boolean;
  readonly #origin: FolderOrigin;
  #record: ClusterRecord;

  constructor(path: string, record: ClusterRecord, origin: FolderOrigin) {
    this.path = path;
    this.isTemporary = origin.isTemporary;
    this.#origin = origin;
    this.#record = record;
  }

  get clusterId(): string {
    return this.#record.clusterId;
  }

  get ids(): readonly NodeId[] {
    return this.#record.nodes.map(nodeId);
  }

  /** True when the folder held no cluster before it was opened. */
  get isNew(): boolean {
    return this.#origin.isNew;
  }

  get isComplete(): boolean {
    return this.#record.isComplete;
  }

  /**
   * Returns true when the node was added later and may have no data yet. Such a node starts with an
   * empty configuration.
   */
  isJoining(id: NodeId): boolean {
    return this.#record.joining.includes(id);
  }

  /** Records that all nodes have data. Must be called before any of them votes or appends. */
  async markComplete(): Promise<void> {
    if (this.isComplete) return;
    await this.#change({ isComplete: true });
  }

  /** Returns true when a node may be added under this id: a new one, or a removed one with data. */
  isFreeId(id: NodeId): boolean {
    const { nodes, former } = this.#record;
    if (nodes.includes(id)) return false;
    return !former.includes(id) || existsSync(join(this.path, id));
  }

  /** Records a node that is being added, and whether it is to become a voter. */
  async addNode(id: NodeId, { isVoter }: { readonly isVoter: boolean }): Promise<void> {
    const { nodes, joining, former } = this.#record;
    await this.#change({
      nodes: [...nodes, id],
      joining: former.includes(id) ? joining : [...joining, id],
      former: former.filter((other) => other !== id),
      ...this.#withPromoting(id, isVoter),
    });
  }

  /** The nodes whose `add` is not finished until they are voters. */
  get promoting(): readonly NodeId[] {
    return this.#record.promoting?.map(nodeId) ?? [];
  }

  /** Records that the promotion of an added node is committed. */
  async markPromoted(id: NodeId): Promise<void> {
    await this.#change(this.#withPromoting(id, false));
  }

  #withPromoting(id: NodeId, isPromoting: boolean): Pick<ClusterRecord, 'promoting'> {
    const ids = [...this.promoting.filter((other) => other !== id), ...(isPromoting ? [id] : [])];
    return { promoting: ids.length > 0 ? ids : undefined };
  }

  /** Returns true when the node was removed from the cluster. It may rejoin with its old data. */
  isFormer(id: NodeId): boolean {
    return this.#record.former.includes(id);
  }

  /** Forgets a node that never became a member, and deletes its data. */
  async discardNode(id: NodeId): Promise<void> {
    const { nodes, joining } = this.#record;
    const isOther = (other: string) => other !== id;
    const lists = { nodes: nodes.filter(isOther), joining: joining.filter(isOther) };
    await this.#change({ ...lists, ...this.#withPromoting(id, false) });
    await deleteFolder(join(this.path, id));
  }

  /** Records that an added node has data. */
  async markJoined(id: NodeId): Promise<void> {
    await this.#change({ joining: this.#record.joining.filter((other) => other !== id) });
  }

  /** Records that a node was removed; its data stays. */
  async removeNode(id: NodeId): Promise<void> {
    const without = (ids: readonly string[]) => ids.filter((other) => other !== id);
    const { nodes, joining, former } = this.#record;
    const all = { nodes: without(nodes), joining: without(joining), former: [...former, id] };
    await this.#change({ ...all, ...this.#withPromoting(id, false) });
  }

  async #change(change: Partial<ClusterRecord>): Promise<void> {
    const record = { ...this.#record, ...change };
    await this.#origin.place.store(record, () => {
      this.#record = record;
      return replaceRecord(this.path, record, { isDurable: !this.isTemporary });
    });
  }

  /** @throws {LetoError} LETO_DATA_FOREIGN if the folder is no longer the one that was opened, as all changes do */
  async checkInPlace(): Promise<void> {
    await this.#origin.place.check();
  }

  /** Deletes what `openClusterFolder` and the nodes have created, after a start that failed. */
  async discardIfNew(): Promise<void> {
    const { isNew, isFolderNew } = this.#origin;
    if (!isNew) return;
    // A check that fails for another reason, such as a lack of descriptors, must not leave half a cluster behind.
    await this.checkInPlace().catch((error: LetoError) => {
      if (error.code === 'LETO_DATA_FOREIGN') throw error;
    });
    await deleteRecorded(this.path, this.#record, { keepsFolder: !isFolderNew });
  }

  /** Frees the folder for another owner, or deletes it if it is temporary. */
  async close(): Promise<void> {
    await this.#origin.claim?.release();
    if (this.isTemporary) await closeTemporaryFolder(this.path, this.clusterId);
  }
}

interface OpenOptions {
  /**
   * Delays writing a new cluster's cluster.json until `markComplete`. Without that file the folder does not count as a
   * cluster, so it cannot be started while only some nodes have data.
   */
  readonly isRecordedLast?: boolean;
}

/**
 * Opens or creates the data folder `plan.dataDir`, or a temporary folder if that is null.
 * @throws {LetoError} LETO_DATA_UNWRITABLE, LETO_DATA_FOREIGN, LETO_DATA_DAMAGED, LETO_BAD_OPTION; LETO_DATA_LOCKED
 * while another cluster uses it
 */
export async function openClusterFolder(
  plan: ClusterPlan,
  { isRecordedLast = false }: OpenOptions = {},
): Promise<ClusterFolder> {
  if (plan.dataDir === null) return openTemporaryFolder(plan);
  const path = resolve(userPath(plan.dataDir));
  let claim: Lock | null = null;
  try {
    const isFolderNew = await createFolder(path, { isDurable: true });
    claim = await claimCluster(path);
    const fields = await readFields(path);
    const known = fields && (await toRecord(path, fields));
    if (known) checkNodes(path, known, plan);
    const record = known ?? (await newRecord(path, plan));
    if (!known && !isRecordedLast) await writeFirstRecord(path, record);
    const place = new FolderPlace(path, known ?? (isRecordedLast ? null : record));
    const origin = { isTemporary: false, isNew: known === null, isFolderNew, claim, place };
    return new ClusterFolder(path, record, origin);
  } catch (error) {
    await claim?.release();
    if (error instanceof LetoError) throw error;
    throw unwritableError(`write to ${path}`, error, dataDirAdvice);
  }
}

/** @throws {LetoError} LETO_DATA_LOCKED */
async function claimCluster(path: string): Promise<Lock> {
  // If the lock is taken, the error says whether its holder was still starting. Read that from cluster.json first,
  // because the holder may finish starting while we try the lock.
  const isComplete = (await readFields(path))?.isComplete;
  const claim = await claimFolder(path);
  if (claim) return claim;
  if (!isComplete) throw startingError(path);
  const message =
    `${path} is in use by another process; stop that process, or close the cluster that uses it ` +
    'in this one, or choose another --data-dir';
  throw new LetoError('LETO_DATA_LOCKED', message);
}

async function openTemporaryFolder(plan: ClusterPlan): Promise<ClusterFolder> {
  try {
    const path = await createTemporaryFolder();
    const record = await newRecord(path, plan);
    await replaceRecord(path, record, { isDurable: false });
    const place = new FolderPlace(path, record);
    const origin = { isTemporary: true, isNew: true, isFolderNew: true, claim: null, place };
    return new ClusterFolder(path, record, origin);
  } catch (error) {
    throw unwritableError(`write to ${tmpdir()}`, error, dataDirAdvice);
  }
}

async function newRecord(path: string, plan: ClusterPlan): Promise<ClusterRecord> {
  const names = await listContent(path);
  // The caller found no cluster.json, so if there is one now, another cluster has just written it.
  if (names.includes(recordName)) throw startingError(path);
  if (names.some((name) => !name.endsWith('.new'))) {
    const message = `${path} is not empty and holds no cluster; choose another --data-dir`;
    throw new LetoError('LETO_DATA_FOREIGN', message + (await repairAdvice(path)));
  }
  const clusterId = randomUUID();
  const lists = { nodes: plan.ids, joining: [], former: [] };
  return { formatVersion: recordVersion, clusterId, ...lists, isComplete: false };
}

function checkNodes(path: string, { nodes }: ClusterRecord, plan: ClusterPlan): void {
  if (!plan.isSizeGiven || nodes.length === plan.ids.length) return;
  const message = `the data in ${path} belongs to a cluster of ${nodes.length} nodes; start it without --nodes`;
  throw badOption(message);
}

/** Runs `task` while the given node data folders are locked, so that no node can start in them. */
type NodeGuard = (folders: readonly string[], task: () => Promise<void>) => Promise<void>;

/**
 * Deletes everything that a cluster created in its folder, and the folder itself if empty.
 * @throws {LetoError} LETO_DATA_LOCKED while a cluster uses it; LETO_DATA_UNWRITABLE; what `guard` throws
 */
export async function deleteClusterData(
  path: string,
  guard: NodeGuard = (_, task) => task(),
): Promise<void> {
  try {
    if (!pathExists(join(path, recordName))) return;
    const claim = await claimCluster(path);
    await deleteClaimed(path, guard).finally(() => claim.release());
  } catch (error) {
    if (error instanceof LetoError) throw error;
    const advice =
      'close the programs that have its files open, check its permissions, and try again';
    throw unwritableError(`delete the data in ${path}`, error, advice);
  }
}

async function deleteClaimed(path: string, guard: NodeGuard): Promise<void> {
  const fields = await readFields(path);
  if (!fields) return;
  const { nodes, former, formatVersion: version = 0 } = fields;
  const isNewerWithNodes = version > recordVersion && isNameList(nodes) && isNameList(former);
  const record = isNewerWithNodes ? { nodes, former } : await toRecord(path, fields);
  const folders = [...record.nodes, ...record.former].map((node) => join(path, node));
  await guard(folders, () => deleteRecorded(path, record, { keepsFolder: false }));
}

async function deleteRecorded(
  path: string,
  record: Pick<ClusterRecord, 'nodes' | 'former'>,
  { keepsFolder }: { readonly keepsFolder: boolean },
): Promise<void> {
  for (const node of [...record.nodes, ...record.former]) await deleteFolder(join(path, node));
  await deleteFile(join(path, recordName));
  if (!keepsFolder) await deleteFolderIfEmpty(path);
}
