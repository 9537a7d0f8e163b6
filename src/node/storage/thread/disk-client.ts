/**
 * The node's client for the disk thread (disk-server.ts). It encodes writes and decodes reads. Most writes bypass the
 * disk thread and go through log-appender.ts.
 */

import type { MessagePort } from 'node:worker_threads';
import {
  assert,
  assertPresent,
  fromErrorData,
  LetoError,
  unreachable,
} from '../../../core/base/index.js';
import type { DurableState, LogIndex, Persist, SnapshotChunk } from '../../../core/raft/index.js';
import { ByteWriter } from '../../codec/index.js';
import { type EncodedPersist, encodePersist } from '../log/encoded-persist.js';
import { LogAppender } from '../log/log-appender.js';
import { gatherParts, type LogPart } from '../log/log-part.js';
import type { LogRecord } from '../log/log-record.js';
import { decodeSnapshotChunk, type EncodedSnapshotChunk } from '../snapshots/snapshot-chunk.js';
import type { ChunkId, DiskReply, DiskRequest } from './disk-messages.js';
import { isLoanValid, type LogLoan } from './log-loan.js';

/** The maximum number of snapshot chunk reads in flight, enough to send a few to each peer at once. */
const readsMax = 32;

/**
 * The node's thread appends to the log itself, and tells the disk thread after this many records or this share of a
 * segment file. The disk thread needs to know, to prepare the next segment file in time.
 */
const unreportedRecordsMax = 64;
const unreportedShareMax = 1 / 8;

/** The callbacks of the load or write in flight. */
interface ReplyHandlers {
  readonly onReply: (reply?: DiskReply) => void;
  readonly onFailed: (error: LetoError) => void;
}

/** A chunk read in flight. All callers that ask for the same chunk share its promise. */
interface ChunkRead {
  readonly promise: Promise<SnapshotChunk | null>;
  readonly resolve: (chunk: SnapshotChunk | null) => void;
  readonly reject: (error: LetoError) => void;
}

/** Loads state, persists writes and reads snapshot chunks. Only one load or write may be in flight at a time. */
export class DiskClient {
  readonly #port: MessagePort;
  readonly #onFailed: (error: LetoError) => void;
  readonly #writer = new ByteWriter();
  readonly #reads = new Map<string, ChunkRead>();
  #replyHandlers: ReplyHandlers | null = null;
  #failure: LetoError | null = null;
  #loan: LogLoan | null = null;
  #appender: LogAppender | null = null;
  /** Log records that this thread has written and synced itself, but not yet reported to the disk thread. */
  #unreported: LogRecord[] = [];
  #unreportedBytes = 0;
  /** Called when the disk thread has to wait for a free file descriptor. */
  onShortage: () => void = () => {};

  /** `onFailed` is called at most once, when the disk or its thread fails. No write is acknowledged after that. */
  constructor(port: MessagePort, onFailed: (error: LetoError) => void) {
    this.#port = port;
    this.#onFailed = onFailed;
    port.on('message', (reply: DiskReply) => this.#receive(reply));
    port.on('close', () => this.#fail(threadGoneError()));
  }

  /**
   * Reads the durable state, as `LogStore.load` does. When it fails, `onFailed` is not called.
   * @throws {LetoError} the error of the disk thread
   */
  load(): Promise<DurableState> {
    return gatherParts((from) => this.#loadPart(from));
  }

  /** Writes as `LogStore.persist` does, and calls `onPersisted` once the write is durable. */
  persist(persist: Persist, onPersisted: () => void): void {
    if (this.#failure) return;
    this.#awaitReply({ onReply: onPersisted, onFailed: this.#onFailed });
    const encoded = encodePersist(this.#writer, persist);
    if (this.#maybeAppend(encoded)) return;
    this.#reportAppended();
    this.#post({ type: 'persist', ...encoded });
  }

  #maybeAppend(write: EncodedPersist): boolean {
    const loan = this.#loan;
    if (write.snapshot || !loan || !isLoanValid(loan) || !this.#appender) return false;
    const onSynced = (record: LogRecord) => {
      this.#unreported.push(record);
      this.#unreportedBytes += record.length;
      if (this.#failure) return;
      this.#finishRequest();
      const isDue = this.#unreportedBytes >= unreportedShareMax * loan.end.segmentBytes;
      if (isDue || this.#unreported.length >= unreportedRecordsMax) this.#reportAppended();
    };
    return this.#appender.maybeAppend(write, onSynced, (error) => this.#fail(error));
  }

  #reportAppended(): void {
    if (this.#unreported.length > 0) this.#post({ type: 'appended', records: this.#unreported });
    this.#unreported = [];
    this.#unreportedBytes = 0;
  }

  #takeLoan(loan: LogLoan | null): void {
    this.#loan = loan;
    if (!loan) return;
    try {
      this.#appender ??= new LogAppender(loan.end);
      this.#appender.moveTo(loan.end);
    } catch {
      // This thread cannot open the log file, so leave the next write to the disk thread. That thread waits if no file
      // descriptor is free, and reports any other error.
      this.#loan = null;
    }
  }

  /**
   * Like `LogStore.readSnapshotChunk`, but may overlap a write. At most 32 different chunks may be in flight. If the
   * disk thread fails, the promise rejects with its error, and `onFailed` is called too.
   * @throws {LetoError} LETO_ASSERTION, synchronously, for too many chunks at a time
   */
  readSnapshotChunk(snapshotIndex: LogIndex, number: number): Promise<SnapshotChunk | null> {
    if (this.#failure) return Promise.reject(this.#failure);
    const chunkId = { snapshotIndex, number };
    return (this.#reads.get(keyOf(chunkId)) ?? this.#beginRead(chunkId)).promise;
  }

  #beginRead(chunkId: ChunkId): ChunkRead {
    assert(this.#reads.size < readsMax, 'too many chunk reads are under way');
    const read = newChunkRead();
    this.#reads.set(keyOf(chunkId), read);
    this.#post({ type: 'readChunk', chunkId });
    return read;
  }

  /** Disconnects gracefully. Without this call, the disk thread assumes that the node was killed. */
  async close(): Promise<void> {
    this.#failure ??= threadGoneError();
    this.#port.removeAllListeners();
    await this.#appender?.close();
    this.#reportAppended();
    this.#post({ type: 'detach' });
    this.#port.close();
  }

  #loadPart(from: LogIndex): Promise<LogPart> {
    return new Promise((resolve, reject) => {
      if (this.#failure) {
        reject(this.#failure);
        return;
      }
      const onReply = (reply?: DiskReply) => {
        if (reply?.type === 'loaded') resolve(reply.part);
      };
      this.#awaitReply({ onReply, onFailed: reject });
      this.#reportAppended();
      this.#post({ type: 'load', from });
    });
  }

  #awaitReply(handlers: ReplyHandlers): void {
    assert(this.#replyHandlers === null, 'a disk request before the last reply');
    this.#replyHandlers = handlers;
  }

  #post(request: DiskRequest): void {
    this.#port.postMessage(request);
  }

  #receive(reply: DiskReply): void {
    switch (reply.type) {
      case 'delayed':
        this.onShortage();
        break;
      case 'failed':
        this.#fail(fromErrorData(reply.error));
        break;
      case 'chunk':
        this.#finishRead(reply.chunkId, reply.chunk);
        break;
      case 'loaded':
      case 'persisted':
        this.#takeLoan(reply.loan);
        this.#finishRequest(reply);
        break;
      default:
        unreachable(reply);
    }
  }

  #finishRequest(reply?: DiskReply): void {
    const handlers = assertPresent(this.#replyHandlers, 'a disk reply without a request');
    this.#replyHandlers = null;
    handlers.onReply(reply);
  }

  #finishRead(chunkId: ChunkId, chunk: EncodedSnapshotChunk | null): void {
    const key = keyOf(chunkId);
    const { resolve } = assertPresent(this.#reads.get(key), 'a chunk that was not asked for');
    this.#reads.delete(key);
    resolve(chunk && decodeSnapshotChunk(chunk));
  }

  #fail(error: LetoError): void {
    if (this.#failure) return;
    this.#failure = error;
    const onFailed = this.#replyHandlers?.onFailed ?? this.#onFailed;
    this.#replyHandlers = null;
    onFailed(error);
    for (const { reject } of this.#reads.values()) reject(error);
    this.#reads.clear();
  }
}

function keyOf({ snapshotIndex, number }: ChunkId): string {
  return `${snapshotIndex}:${number}`;
}

function newChunkRead(): ChunkRead {
  let settle: Pick<ChunkRead, 'resolve' | 'reject'> | undefined;
  const promise = new Promise<SnapshotChunk | null>((resolve, reject) => {
    settle = { resolve, reject };
  });
  return { promise, ...assertPresent(settle, 'a promise without resolvers') };
}

function threadGoneError(): LetoError {
  return new LetoError('LETO_DISK_FAILED', 'the disk thread ended; restart the node');
}
