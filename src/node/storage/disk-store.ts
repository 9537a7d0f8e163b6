/**
 * The on-disk LogStore. The log and the hard state are in segment files (segment-log.ts), snapshots and the meta record
 * in LevelDB (store-content.ts), and the bulk of a large snapshot in a separate file (chunk-files.ts). data-folder.ts
 * manages the identity file.
 */

import { join } from 'node:path';
import { assert, crc32c, LetoError } from '../../core/base/index.ts';
import type { DiskFault } from '../../core/control/index.ts';
import {
  type DurableState,
  type LogBase,
  type LogIndex,
  type Persist,
  type SnapshotChunk,
  type SnapshotDrop,
  type SnapshotInstall,
  successor,
} from '../../core/raft/index.ts';
import { ByteWriter, damaged } from '../codec/index.ts';
import { isFlushing } from '../platform/index.ts';
import { dataRemoved, diskFailed, toDataError, toReadError } from './data-errors.ts';
import { waitOutShortage } from './files/descriptor-shortage.ts';
import { type DiskChange, FaultyDisk } from './files/faulty-disk.ts';
import { FolderWatch } from './files/folder-watch.ts';
import { chunkKey, type Database, metaKey, openDatabase } from './leveldb/database.ts';
import { linkLog } from './leveldb/log-link.ts';
import { encodeMeta, newMeta } from './leveldb/meta-record.ts';
import { ClockMarkFile, readClockMark, type StoredClockMark } from './log/clock-mark-file.ts';
import {
  type EncodedPersist,
  type EncodedSnapshotPersist,
  encodePersist,
  encodeSnapshotPersist,
} from './log/encoded-persist.ts';
import { gatherParts, type LogPart } from './log/log-part.ts';
import { storeMarkOf } from './log/log-record.ts';
import type { Run } from './log/run-list.ts';
import { createSegments, segmentsName } from './log/segment-file.ts';
import type { SegmentLog } from './log/segment-log.ts';
import { type Synced, SyncedMark } from './log/synced-mark.ts';
import type { LogStore } from './log-store.ts';
import { type OpenStore, openStore, reopenContent } from './open-store.ts';
import { ChunkFiles } from './snapshots/chunk-files.ts';
import { hasRoomFor, isPoolFree } from './snapshots/headroom.ts';
import { decodeSnapshotChunk, type EncodedSnapshotChunk } from './snapshots/snapshot-chunk.ts';
import { filedBytesOf, otherSlot } from './snapshots/snapshot-slots.ts';
import type { StoreContent } from './snapshots/store-content.ts';
import { checkChunks, checkWrite, type StoredState, toCheckedWrite } from './verify/check-write.ts';
import { type Expected, nothingExpected } from './verify/verify-content.ts';

/** At startup, the log is loaded in pieces of about this many bytes. A piece may exceed this size. */
const partBytesMax = 1024 * 1024;

/**
 * Stores the log, the hard state and snapshots. The thread that has a store open must never be
 * terminated, because that crashes LevelDB and with it the whole process.
 */
export class DiskStore implements LogStore {
  readonly #location: string;
  readonly #database: Database;
  readonly #disk: FaultyDisk;
  readonly #chunkFiles: ChunkFiles;
  readonly #mark: SyncedMark;
  readonly #clockMark: ClockMarkFile;
  readonly #segmentsWatch: FolderWatch;
  readonly #writer = new ByteWriter();
  #content: StoreContent;
  #log: SegmentLog;
  #state: 'ready' | 'writing' | 'failed' = 'ready';

  private constructor(location: string, { database, content, log, mark }: OpenStore) {
    this.#location = location;
    this.#database = database;
    this.#disk = new FaultyDisk(database, mark.checkPlace);
    this.#chunkFiles = new ChunkFiles(location, mark.checkPlace);
    this.#content = content;
    this.#log = log;
    this.#mark = mark;
    this.#clockMark = new ClockMarkFile(location);
    this.#segmentsWatch = new FolderWatch(join(location, segmentsName), () => this.#checkLog());
    this.#markSynced();
    linkLog(location);
  }

  /** Creates the files of a new store in an empty folder. Call `initialize` next, to write its first snapshot. */
  static async create(location: string, storeId: string): Promise<void> {
    const database = await createFiles(location, storeId);
    await database.close();
  }

  /** Like `create` and then `open`, but cheaper, because the database stays open. Such a folder cannot be renamed. */
  static async createOpen(location: string, storeId: string): Promise<DiskStore> {
    const database = await createFiles(location, storeId);
    let mark: SyncedMark | undefined;
    try {
      mark = new SyncedMark(location, storeMarkOf(storeId));
      const opened = await reopenContent(location, database, mark);
      return new DiskStore(location, { ...opened, database, mark });
    } catch (error) {
      mark?.close();
      await database.close();
      throw error;
    }
  }

  /**
   * Opens a store that `create` has made, and verifies all of it before it changes any file. Data of
   * format version 1 is upgraded.
   * @throws {LetoError} LETO_DATA_DAMAGED, _FOREIGN (format version), _LOCKED or _UNWRITABLE
   */
  static async open(location: string, expected: Expected = nothingExpected): Promise<DiskStore> {
    try {
      return new DiskStore(location, await openStore(location, expected));
    } catch (error) {
      throw toDataError(location, error);
    }
  }

  get storeId(): string {
    return this.#content.meta.storeId;
  }

  /** The number of log records written since the store was created. */
  get records(): number {
    return this.#log.records;
  }

  /** The number of LevelDB batches written since the store was created. */
  get batches(): number {
    return this.#content.meta.batches;
  }

  /** True if opening the store dropped a last write that a crash had left incomplete. */
  get wasTorn(): boolean {
    return this.#log.wasTorn;
  }

  /** True after a failed write: what the disk holds is unknown until the store is opened again. */
  get hasFailed(): boolean {
    return this.#state === 'failed';
  }

  /** Writes the initial empty snapshot, ending at `base`, to a new store. */
  async initialize(base: LogBase): Promise<void> {
    const operations = this.#content.initialize(base);
    await this.#disk.write([{ type: 'batch', operations }]);
  }

  async load(): Promise<DurableState> {
    return await gatherParts(async (from) => this.readLog(from));
  }

  /**
   * Reads about 1 MiB of the log. `from` is 0 (`beforeLog`) in the first call, and then the previous result's `next`.
   * @throws {LetoError} LETO_DATA_DAMAGED
   */
  readLog(from: LogIndex): LogPart {
    return { ...this.#stored, ...this.#wrapReadErrors(() => this.#readRuns(from)) };
  }

  #readRuns(from: LogIndex): Pick<LogPart, 'runs' | 'next'> {
    const parts: Uint8Array[] = [];
    let length = 0;
    let next = from;
    for (const run of this.#log.runs.runsFrom(from)) {
      const bytes = this.#readRun(run);
      parts.push(bytes);
      length += bytes.length;
      next = successor(run.lastIndex);
      if (length >= partBytesMax) break;
    }
    this.#log.closeRead();
    return { runs: concatenate(parts, length), next };
  }

  #readRun({ segment, position, length, checksum }: Run): Uint8Array {
    const bytes = this.#disk.read(this.#log.fileOf(segment), position, length);
    if (crc32c(bytes) === checksum) return bytes;
    throw damaged('the checksum of a run of its log is wrong');
  }

  /** @throws {LetoError} LETO_DATA_DAMAGED */
  async readSnapshotChunk(snapshotIndex: LogIndex, number: number): Promise<SnapshotChunk | null> {
    const chunk = this.readChunk(snapshotIndex, number);
    return chunk && decodeSnapshotChunk(chunk);
  }

  /** Reads a chunk as `readSnapshotChunk` does, but does not decode it. */
  readChunk(snapshotIndex: LogIndex, number: number): EncodedSnapshotChunk | null {
    const { meta, slots } = this.#content;
    const stored = slots.installedChunks[number];
    if (snapshotIndex !== meta.snapshot.lastIncluded.index || !stored) return null;
    const { checksum, position } = stored;
    const previous = slots.installedChunks[number - 1]?.checksum;
    const bytes = this.#wrapReadErrors(() => {
      const record =
        position === null
          ? this.#disk.get(chunkKey({ slot: slots.slot, number }))
          : this.#disk.read(this.#chunkFiles.fileOf(slots.slot), position, stored.bytes);
      if (record === undefined) throw damaged('one of its records is missing');
      if (crc32c(record, 0, record.length, previous) === checksum) return new Uint8Array(record);
      throw damaged('the checksum of a chunk of its snapshot is wrong');
    });
    return { number, bytes, checksum, isLast: number === slots.installedChunks.length - 1 };
  }

  async persist(persist: Persist): Promise<void> {
    await this.persistEncoded(encodePersist(this.#writer, persist));
  }

  /**
   * Like `persist`, for entries that are already encoded. If an optional snapshot was dropped, resolves to why.
   * The log is written first: a crash may then leave the term, vote and entries without the chunks, which is valid.
   * @throws {LetoError} LETO_DISK_FAILED, or LETO_ASSERTION for a write that Raft would never make
   */
  async persistEncoded(persist: EncodedPersist): Promise<SnapshotDrop | null> {
    const snapshot = persist.snapshot && encodeSnapshotPersist(persist.snapshot);
    checkWrite(this.#stored, toCheckedWrite(persist, snapshot?.install ?? null));
    if (snapshot) checkChunks(snapshot, this.#content.slots.stagedChunks);
    return await this.#runWrite(async () => {
      await this.#disk.wait();
      // This check only protects a copy from our write, and a temporary cluster saves the time.
      if (isFlushing()) this.#mark.checkContent();
      if (persist.clockMark) this.writeClockMark(persist.clockMark);
      if (persist.hardState || persist.runs.length > 0)
        await this.#disk.write(await this.#log.append(persist, this.#disk.onShortage));
      const drop = snapshot && (await this.#writeSnapshot(snapshot));
      if (!this.#disk.hasUnsynced) this.#log.release(this.#content.meta.start);
      return drop;
    });
  }

  readClockMark(): StoredClockMark | null {
    return readClockMark(this.#location);
  }

  /** @throws {LetoError} LETO_DISK_FAILED if the folder is no longer in its place */
  writeClockMark(mark: StoredClockMark): void {
    this.#mark.checkPlace();
    this.#clockMark.write(mark);
  }

  /** @throws {LetoError} LETO_DISK_FAILED if a file in use, apart from LevelDB's, is no longer in its place */
  checkInPlace(): void {
    const { slot, installedChunks } = this.#content.slots;
    const filed = this.#chunkFiles.fileOf(slot);
    if (filedBytesOf(installedChunks) > 0 && filed.isRemoved) throw dataRemoved(filed.path);
    this.#checkLog();
  }

  #checkLog(): void {
    const removed = this.#log.files.find((file) => file.isRemoved);
    if (removed) throw dataRemoved(removed.path);
    this.#mark.checkPlace();
  }

  /** Sets the callback for when a write has to wait for a free file descriptor. */
  set onShortage(onShortage: () => void) {
    this.#disk.onShortage = onShortage;
  }

  setFault(fault: DiskFault): void {
    this.#disk.setFault(fault);
  }

  /** Writes and syncs the changes that the simulated `lying` disk has acknowledged but only buffered. */
  async flush(): Promise<void> {
    if (this.#state === 'failed' || !this.#disk.hasUnsynced) return;
    await this.#runWrite(() => {
      this.#mark.checkPlace();
      return this.#disk.flush();
    });
  }

  /**
   * Drops the changes that the simulated `lying` disk has acknowledged but only buffered.
   * @throws {LetoError} LETO_DATA_DAMAGED
   */
  async discardUnsynced(): Promise<void> {
    if (this.#state === 'failed' || !this.#disk.discardUnsynced()) return;
    await this.#log.close();
    this.#chunkFiles.close();
    try {
      // Another folder's files would not match the open database, and would be reported as damaged.
      this.#mark.checkPlace();
      const { content, log } = await reopenContent(this.#location, this.#database, this.#mark);
      this.#content = content;
      this.#log = log;
    } catch (error) {
      throw toDataError(this.#location, error);
    }
  }

  /** Resolves once the background work of earlier writes, on spare segment files, has ended. */
  untilIdle(): Promise<void> {
    return this.#log.untilIdle();
  }

  async close(): Promise<void> {
    await this.#log.close();
    this.#chunkFiles.close();
    this.#clockMark.sync();
    this.#mark.close();
    await this.#database.close();
  }

  /** Updates synced.mark. Must be called after a write is synced and before it is acknowledged. */
  #markSynced(): void {
    if (!this.#disk.hasUnsynced) this.#mark.write(this.#synced);
  }

  #secureBatch(): void {
    // LevelDB takes a damaged last batch for a torn one. Batches are rare, so each can afford a durable count.
    this.#mark.sync();
    // A batch may have made LevelDB begin a new log.
    linkLog(this.#location);
  }

  get #synced(): Synced {
    const { records, firstFullSize, lastSegment } = this.#log;
    return { records, batches: this.batches, firstFullSize, lastSegment };
  }

  get #stored(): StoredState {
    const { snapshot, base } = this.#content.meta;
    const lastIndex = this.#log.runs.lastIndex ?? base.index;
    return { hardState: this.#log.hardState, snapshot: snapshot.lastIncluded, base, lastIndex };
  }

  async #writeSnapshot({
    chunks,
    install,
    isOptional,
  }: EncodedSnapshotPersist): Promise<SnapshotDrop | null> {
    const bytes = chunks.reduce((sum, chunk) => sum + chunk.bytes.length, 0);
    if (isOptional && !hasRoomFor(this.#location, bytes)) return this.#dropSnapshot('failed');
    try {
      await this.#writeChunks(chunks);
    } catch (error) {
      if (!isOptional) throw error;
      return this.#dropSnapshot('failed');
    }
    if (!install) return null;
    if (isOptional && !(await isPoolFree(this.#location))) return this.#dropSnapshot('busy');
    await this.#install(install);
    return null;
  }

  async #writeChunks(chunks: readonly EncodedSnapshotChunk[]): Promise<void> {
    const changes: DiskChange[] = [];
    for (const filed of chunks.flatMap((chunk) => this.#content.slots.stage(chunk) ?? [])) {
      const prepare = () => this.#chunkFiles.prepare(filed);
      changes.push(...(await waitOutShortage(prepare, this.#disk.onShortage)));
    }
    await this.#disk.write(changes);
  }

  async #install(install: SnapshotInstall): Promise<void> {
    const operations = this.#content.install(install, this.#log.cut(install));
    await this.#disk.write([{ type: 'batch', operations }]);
    if (this.#disk.hasUnsynced) return;
    // Ignore a failure to shrink the snapshot files: it only wastes disk space until the next snapshot.
    await this.#chunkFiles.trim(filedBytesOf(this.#content.slots.installedChunks)).catch(() => {});
  }

  async #dropSnapshot(drop: SnapshotDrop): Promise<SnapshotDrop> {
    const { slots } = this.#content;
    slots.dropStaged();
    // On a lying disk, the spare file may still hold the last snapshot that is really durable.
    const spare = this.#chunkFiles.fileOf(otherSlot(slots.slot));
    if (!this.#disk.hasUnsynced) await this.#chunkFiles.delete(spare).catch(() => {});
    return drop;
  }

  #wrapReadErrors<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      throw toReadError(this.#location, error);
    }
  }

  async #runWrite<T>(write: () => Promise<T>): Promise<T> {
    assert(this.#state === 'ready', 'a write to a store that is not ready', this.#state);
    this.#state = 'writing';
    try {
      const { batches } = this;
      const result = await write();
      // A write to an open file succeeds even if no later start would find that file.
      this.#segmentsWatch.checkIfChanged();
      // A copy over the old files changes no folder. Updating the mark would erase the only sign of it.
      this.#mark.checkContent();
      this.#markSynced();
      if (this.batches > batches) this.#secureBatch();
      this.#state = 'ready';
      return result;
    } catch (error) {
      throw this.#fail(error);
    }
  }

  #fail(cause: unknown): Error {
    this.#state = 'failed';
    const isExplained = cause instanceof LetoError && cause.code === 'LETO_DISK_FAILED';
    return isExplained ? cause : diskFailed(this.#location, cause);
  }
}

async function createFiles(location: string, storeId: string): Promise<Database> {
  await createSegments(join(location, segmentsName));
  new SyncedMark(location, storeMarkOf(storeId)).close();
  // LevelDB syncs the folder when it writes its MANIFEST, which also makes the files created above durable.
  const database = await openDatabase(location, { createIfMissing: true });
  try {
    const meta = encodeMeta(new ByteWriter(), newMeta(storeId));
    await database.put(metaKey, meta, { sync: isFlushing() });
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

function concatenate(pieces: readonly Uint8Array[], length: number): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(length);
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}
