/**
 * The fast path for log appends. It writes from the node's own thread, so only the fsync runs elsewhere. Killing the
 * thread at any point is no worse than a crash. All other writes go to the disk thread, which hands back the new end of
 * the log after each one.
 * Reasons: docs/internals/design.md#who-writes-the-log
 */

import type { LetoError } from '../../../core/base/index.js';
import { diskFailed } from '../data-errors.js';
import { BlockingFile } from '../files/blocking-file.js';
import { checkWrite, type StoredState, toCheckedWrite } from '../verify/check-write.js';
import {
  alignRecord,
  type ChainEnd,
  fitsSegment,
  type LogRecord,
  type LogWrite,
  RecordEncoder,
} from './log-record.js';
import { type Synced, SyncedMark } from './synced-mark.js';

type Changing<T> = { -readonly [K in keyof T]: T[K] };

/** The disk position of the next log record, and a summary of the stored state. `LogAppender` mutates its copy. */
export interface LogEnd {
  /** The node's database folder, which holds its log and snapshots. */
  readonly location: string;
  readonly storeMark: number;
  readonly segmentPath: string;
  readonly segmentBytes: number;
  position: number;
  chainEnd: ChainEnd;
  readonly stored: Changing<StoredState>;
  readonly synced: Changing<Synced>;
}

/** The largest log write done on the Raft thread. Copying and checksumming a larger one would delay heartbeats. */
const writeBytesMax = 1024 * 1024;

/** Appends to the log from the node's own thread, one write at a time. It must not be used again after an error. */
export class LogAppender {
  readonly #encoder: RecordEncoder;
  readonly #mark: SyncedMark;
  #file: BlockingFile;
  #end: LogEnd;
  #syncing: Promise<void> = Promise.resolve();

  /** @throws the OS error if a file cannot be opened */
  constructor(end: LogEnd) {
    this.#end = end;
    this.#encoder = new RecordEncoder(end.storeMark);
    this.#file = new BlockingFile(end.segmentPath, 'r+');
    this.#mark = new SyncedMark(end.location, end.storeMark);
  }

  /** Moves to the new end of the log after a write by the disk thread. */
  moveTo(end: LogEnd): void {
    this.#end = end;
    if (end.segmentPath === this.#file.path) return;
    this.#file.close();
    this.#file = new BlockingFile(end.segmentPath, 'r+');
  }

  /**
   * Begins a write, and calls back when it is synced or has failed. Returns false, and changes nothing, when the
   * write is large, needs another segment, or finds no file descriptor.
   * @throws {LetoError} LETO_ASSERTION for a write that Raft would never make
   */
  maybeAppend(
    write: LogWrite,
    onSynced: (record: LogRecord) => void,
    onFailed: (error: LetoError) => void,
  ): boolean {
    const { location, position, segmentBytes, chainEnd, stored } = this.#end;
    if (write.runs.reduce((sum, run) => sum + run.bytes.length, 0) > writeBytesMax) return false;
    checkWrite(stored, toCheckedWrite(write, null));
    const { bytes, hardState, runs, length, end } = this.#encoder.encode(chainEnd, write);
    if (!fitsSegment(position, length, segmentBytes) || !this.#file.maybeOpen()) return false;
    const record = { hardState, runs, length, end };
    this.#syncing = this.#write(bytes, position).then(
      () => {
        this.#advance(record);
        onSynced(record);
      },
      (cause) => onFailed(diskFailed(location, cause)),
    );
    return true;
  }

  async #write(bytes: Uint8Array, position: number): Promise<void> {
    this.#file.write(bytes, position);
    await this.#file.sync();
  }

  #advance({ hardState, runs, length, end }: LogRecord): void {
    const { stored, synced } = this.#end;
    this.#end.position = alignRecord(this.#end.position + length);
    this.#end.chainEnd = end;
    stored.hardState = hardState ?? stored.hardState;
    stored.lastIndex = runs.at(-1)?.lastIndex ?? stored.lastIndex;
    synced.records = end.number;
    this.#mark.write(synced);
  }

  async close(): Promise<void> {
    await this.#syncing;
    this.#file.close();
    await this.#mark.close();
  }
}
