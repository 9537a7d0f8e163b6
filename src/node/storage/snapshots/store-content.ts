/**
 * Keeps in memory a node's storage metadata and where its snapshot chunks are stored, and turns each snapshot write
 * into at most one LevelDB batch. segment-log.ts handles the Raft log.
 */

import { assert } from '../../../core/base/index.js';
import type { LogBase, SnapshotInstall } from '../../../core/raft/index.js';
import { ByteWriter } from '../../codec/index.js';
import { type BatchOperation, metaKey } from '../leveldb/database.js';
import {
  emptySnapshot,
  encodeMeta,
  type MetaRecord,
  type SnapshotMeta,
} from '../leveldb/meta-record.js';
import type { EncodedSnapshotPersist } from '../log/encoded-persist.js';
import type { LogStart } from '../log/log-start.js';
import type { VerifiedContent } from '../verify/verify-content.js';
import { type SlotChanges, SnapshotSlots } from './snapshot-slots.js';

export class StoreContent {
  readonly slots: SnapshotSlots;
  readonly #writer = new ByteWriter();
  #meta: MetaRecord;

  constructor({ meta, chunks }: Pick<VerifiedContent, 'meta' | 'chunks'>) {
    this.slots = new SnapshotSlots(meta.snapshot.slot, chunks);
    this.#meta = meta;
  }

  get meta(): MetaRecord {
    return this.#meta;
  }

  /** Returns the batch that writes a new store's initial empty snapshot. */
  initialize(base: LogBase): BatchOperation[] {
    assert(this.#meta.batches === 0, 'a store is initialized twice');
    this.#meta = { ...this.#meta, snapshot: emptySnapshot(base), base };
    return [this.#putMeta()];
  }

  /**
   * Returns the disk changes that write snapshot chunks. The last chunk also installs the snapshot and compacts the log
   * through `cutLog`. The in-memory state is updated immediately, so this object must be discarded if a change fails.
   */
  prepareChunks(
    { chunks, install }: EncodedSnapshotPersist,
    cutLog: (install: SnapshotInstall) => LogStart,
  ): SlotChanges {
    const changes: SlotChanges = { filed: [], operations: [] };
    for (const chunk of chunks) this.slots.stage(chunk, changes);
    if (!install && changes.operations.length === 0) return changes;
    this.#meta = { ...this.#meta, batches: this.#meta.batches + 1 };
    if (install) {
      this.slots.install(changes);
      const snapshot = this.#snapshotMeta(install.snapshot);
      this.#meta = { ...this.#meta, snapshot, base: install.base, start: cutLog(install) };
    }
    changes.operations.push(this.#putMeta());
    return changes;
  }

  #snapshotMeta(lastIncluded: LogBase): SnapshotMeta {
    const { slot, installedChunks } = this.slots;
    return {
      lastIncluded,
      slot,
      chunkCount: installedChunks.length,
      bytes: installedChunks.reduce((sum, chunk) => sum + chunk.bytes, 0),
      checksum: installedChunks.at(-1)?.checksum ?? 0,
    };
  }

  #putMeta(): BatchOperation {
    return { type: 'put', key: metaKey, value: encodeMeta(this.#writer, this.#meta) };
  }
}
