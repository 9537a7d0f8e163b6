/**
 * An in-memory disk, for simulations and simple drivers. It is the reference for what each part of `Persist` means;
 * src/node/storage does the same with files.
 */

import { assert, crc32cOfString } from '../../base/index.ts';
import { decodeConfiguration } from '../configuration.ts';
import type { Persist, SnapshotInstall, SnapshotPersist } from '../persist.ts';
import type { ChunkRequest } from '../state.ts';
import {
  beforeLog,
  type Configuration,
  type DurableState,
  type Entry,
  type HardState,
  type LogBase,
  noTerm,
  type SnapshotChunk,
  type Term,
} from '../types.ts';

/** A configuration and the index of its entry. */
export interface IndexedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/**
 * The disk of one node: what is synced, and at most one write in progress, which a crash keeps
 * either completely or not at all.
 */
export class MemoryDisk {
  base: LogBase;
  snapshot: LogBase;
  hardState: HardState;
  entries: Entry[];
  /** The chunks of the current snapshot. */
  chunks: readonly SnapshotChunk[] = [];
  writing: Persist | null = null;
  /** Numbers the disk writes, so that a caller can ignore the completion of a write that was lost in a crash. */
  writeNumber = 0;
  /** The chunks of the snapshot that is being written. */
  #staged: SnapshotChunk[] = [];
  #members: IndexedConfiguration | null = null;

  constructor(initial: DurableState) {
    this.base = initial.base;
    this.snapshot = initial.snapshot;
    this.hardState = initial.hardState;
    this.entries = [...initial.entries];
  }

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  get lastTerm(): Term {
    return this.entries.at(-1)?.term ?? this.base.term;
  }

  /** The configuration that a node started from this disk uses, and its index. */
  get members(): IndexedConfiguration {
    this.#members ??= this.#latestMembers();
    return this.#members;
  }

  /**
   * Returns the entry of the log at an index. Undefined when a snapshot covers it or it does not exist.
   * @example const data = disk.entryAt(7)?.data;
   */
  entryAt(index: number): Entry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  /**
   * Returns the term of an entry of the log, or of the entry just before the log.
   * @example const term = disk.termAt(disk.base.index);
   */
  termAt(index: number): Term | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  /**
   * Returns whether the disk holds a committed entry, in the log or covered by the snapshot.
   * @example const isSafe = disk.holds(entry.index, entry.term);
   */
  holds(index: number, term: number): boolean {
    return index <= this.snapshot.index || this.entryAt(index)?.term === term;
  }

  /**
   * Returns a whole new snapshot: the chunks written so far, followed by its final chunks, `last`.
   * @example const all = disk.chunksWith(persist.snapshot?.chunks ?? []);
   */
  chunksWith(last: readonly SnapshotChunk[]): readonly SnapshotChunk[] {
    return [...this.#staged.slice(0, last[0]?.number), ...last];
  }

  /**
   * Makes a write and syncs it immediately.
   * @throws {LetoError} LETO_ASSERTION when a write is in progress, or this one leaves a gap
   * @example disk.write(persist);
   * raft.persisted();
   */
  write(persist: Persist): void {
    this.begin(persist);
    this.finish();
  }

  /**
   * Begins a write. `finish` completes it, and until then `forget` may lose it. Returns its number.
   * @throws {LetoError} LETO_ASSERTION when another one is in progress
   * @example const number = disk.begin(persist);
   */
  begin(persist: Persist): number {
    assert(this.writing === null, 'two writes to one disk are in progress');
    this.writing = persist;
    this.writeNumber += 1;
    return this.writeNumber;
  }

  /**
   * Completes the write in progress: it is synced.
   * @throws {LetoError} LETO_ASSERTION when there is none, or it leaves a gap
   * @example disk.begin(persist);
   * disk.finish();
   * raft.persisted();
   */
  finish(): void {
    const { writing } = this;
    assert(writing !== null, 'no write is in progress');
    this.writing = null;
    this.writeNumber += 1;
    this.#members = null;
    this.hardState = writing.hardState ?? this.hardState;
    this.#writeEntries(writing.entries);
    if (writing.snapshot) this.#writeSnapshot(writing.snapshot);
  }

  /**
   * Drops the write in progress, as a crash may.
   * @example disk.begin(persist);
   * disk.forget(); // the node died before the write was synced
   */
  forget(): void {
    this.writing = null;
    this.writeNumber += 1;
  }

  /**
   * Returns the state from which a restarted node begins.
   * @example const again = new Raft(options, disk.load(), nowMs);
   */
  load(): DurableState {
    const { hardState, snapshot, base, entries } = this;
    return { hardState, snapshot, base, entries: [...entries] };
  }

  /**
   * Returns a copy of this disk with only the synced writes.
   * @example const before = disk.copy();
   */
  copy(): MemoryDisk {
    const disk = new MemoryDisk(this.load());
    disk.chunks = this.chunks;
    disk.#staged = [...this.#staged];
    return disk;
  }

  /**
   * Returns a chunk of the current snapshot. Null when another snapshot has replaced it.
   * @example for (const request of ready.chunkRequests) raft.sendChunk(request, disk.chunkOf(request));
   */
  chunkOf({ snapshotIndex, number }: ChunkRequest): SnapshotChunk | null {
    return this.snapshot.index === snapshotIndex ? (this.chunks[number] ?? null) : null;
  }

  #latestMembers(): IndexedConfiguration {
    const entry = this.entries.findLast(({ kind }) => kind === 'configuration');
    if (!entry) return this.base;
    return { index: entry.index, configuration: decodeConfiguration(entry.data) };
  }

  #writeEntries(entries: readonly Entry[]): void {
    const first = entries[0];
    if (!first) return;
    assert(first.index > this.snapshot.index, 'a write reaches into the snapshot', first.index);
    const kept = first.index - this.base.index - 1;
    assert(kept <= this.entries.length, 'a write leaves a gap', first.index);
    this.entries.length = kept;
    for (const entry of entries) this.entries.push(entry);
  }

  #writeSnapshot({ chunks, install }: SnapshotPersist): void {
    for (const chunk of chunks) this.#stage(chunk);
    assert(
      chunks.at(-1)?.isLast === (install !== null),
      'the last chunk and the install must come together',
    );
    if (install) this.#install(install);
  }

  #stage(chunk: SnapshotChunk): void {
    if (chunk.number === 0) this.#staged = [];
    assert(chunk.number === this.#staged.length, 'a chunk is missing', chunk.number);
    const before = this.#staged.at(-1)?.checksum ?? 0;
    assert(
      crc32cOfString(chunk.data, before) === chunk.checksum,
      'a chunk is damaged',
      chunk.number,
    );
    this.#staged.push(chunk);
  }

  #install({ snapshot, base, keepsLog }: SnapshotInstall): void {
    assert(base.index <= snapshot.index, 'a gap behind the snapshot', base.index);
    assert(!keepsLog || snapshot.index <= this.lastIndex, 'the log is behind', snapshot.index);
    this.entries = keepsLog ? this.entries.slice(base.index - this.base.index) : [];
    this.base = base;
    this.snapshot = snapshot;
    this.chunks = this.#staged;
    this.#staged = [];
  }
}

/**
 * Returns the disk of a node that knows these members and has no log yet.
 * @example const disk = newMemoryDisk({ voters: ids, learners: [] });
 */
export function newMemoryDisk(configuration: Configuration): MemoryDisk {
  const base = { index: beforeLog, term: noTerm, configuration };
  const hardState = { currentTerm: noTerm, votedFor: null };
  return new MemoryDisk({ hardState, snapshot: base, base, entries: [] });
}
