/**
 * Keeps in memory a node's storage metadata and where its snapshot chunks are stored, and turns each finished snapshot
 * into one LevelDB batch. segment-log.ts handles the Raft log.
 */

import { assert } from '../../../core/base/index.ts';
import type { LogBase, SnapshotInstall } from '../../../core/raft/index.ts';
import { ByteWriter } from '../../codec/index.ts';
import { type BatchOperation, metaKey } from '../leveldb/database.ts';
import {
  emptySnapshot,
  encodeMeta,
  type MetaRecord,
  type SnapshotMeta,
} from '../leveldb/meta-record.ts';
import type { LogStart } from '../log/log-start.ts';
import type { VerifiedContent } from '../verify/verify-content.ts';
import { SnapshotSlots } from './snapshot-slots.ts';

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
   * Returns the batch that installs the staged snapshot and makes the log begin at `start`. The in-memory state is
   * updated immediately, so this object must be discarded if the batch fails.
   */
  install({ snapshot, base }: SnapshotInstall, start: LogStart): BatchOperation[] {
    const operations = this.slots.install();
    const batches = this.#meta.batches + 1;
    this.#meta = { ...this.#meta, batches, snapshot: this.#snapshotMeta(snapshot), base, start };
    return [...operations, this.#putMeta()];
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
