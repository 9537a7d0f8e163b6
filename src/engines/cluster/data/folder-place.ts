/** Notices when a cluster's data folder (cluster-folder.ts) is no longer the one that was opened. */

import { type BigIntStats, statSync } from 'node:fs';
import { LetoError } from '../../../core/base/index.ts';
import { isSameFile, pathExists } from '../../../node/platform/index.ts';
import { type ClusterRecord, readFields } from './cluster-record.ts';

/**
 * Recognizes a folder by its inode, which is not reused while the folder's lock keeps it open. A copy over the old
 * files keeps that inode, so cluster.json must also be as we left it.
 */
export class FolderPlace {
  readonly #path: string;
  readonly #folder: BigIntStats;
  /** What cluster.json may hold, as JSON. After a failed write, that is the old record or the new one. */
  #expected: readonly string[];

  /** `stored` is the content of cluster.json, or null if it is not written yet. */
  constructor(path: string, stored: ClusterRecord | null) {
    this.#path = path;
    this.#folder = statSync(path, { bigint: true });
    this.#expected = [JSON.stringify(stored)];
  }

  /**
   * Resolves with the content of cluster.json, as JSON.
   * @throws {LetoError} LETO_DATA_FOREIGN if the folder was deleted, moved or replaced
   */
  async check(): Promise<string> {
    const path = this.#path;
    if (pathExists(path) && isSameFile(statSync(path, { bigint: true }), this.#folder)) {
      const found = JSON.stringify(await readFields(path));
      if (this.#expected.includes(found)) return found;
    }
    throw new LetoError(
      'LETO_DATA_FOREIGN',
      `${path} or its cluster.json was deleted, moved or replaced while the cluster ran; put it back, or stop the ` +
        'cluster and start it again',
    );
  }

  /** Lets `write` store `record` in cluster.json, if the folder is in its place. */
  async store(record: ClusterRecord, write: () => Promise<void>): Promise<void> {
    const next = JSON.stringify(record);
    this.#expected = [await this.check(), next];
    await write();
    this.#expected = [next];
  }
}
