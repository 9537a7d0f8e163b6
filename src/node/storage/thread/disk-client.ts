/** The node's client for its disk thread (disk-server.ts). It encodes writes and decodes reads. */

import type { MessagePort } from 'node:worker_threads';
import {
  assert,
  assertPresent,
  fromErrorData,
  LetoError,
  unreachable,
} from '../../../core/base/index.ts';
import type {
  DurableState,
  LogIndex,
  Persist,
  SnapshotChunk,
  SnapshotDrop,
} from '../../../core/raft/index.ts';
import { ByteWriter } from '../../codec/index.ts';
import type { StoredClockMark } from '../log/clock-mark-file.ts';
import { encodePersist } from '../log/encoded-persist.ts';
import { gatherParts, type LogPart } from '../log/log-part.ts';
import { decodeSnapshotChunk, type EncodedSnapshotChunk } from '../snapshots/snapshot-chunk.ts';
import type { ChunkId, DiskReply, DiskRequest } from './disk-messages.ts';

/** The maximum number of snapshot chunk reads in flight, enough to send a few to each peer at once. */
const readsMax = 32;

const persisted: DiskReply = { type: 'persisted', snapshotDrop: null };

/** The callbacks of the load or write in flight. */
interface ReplyHandlers {
  readonly onReply: (reply: DiskReply) => void;
  readonly onFailed: (error: LetoError) => void;
}

/** A chunk read in flight. All callers that ask for the same chunk share its promise. */
type ChunkRead = PromiseWithResolvers<SnapshotChunk | null>;

/** Loads state, persists writes and reads snapshot chunks. Only one load or write may be in flight at a time. */
export class DiskClient {
  readonly #port: MessagePort;
  readonly #onFailed: (error: LetoError) => void;
  readonly #writer = new ByteWriter();
  readonly #reads = new Map<string, ChunkRead>();
  #replyHandlers: ReplyHandlers | null = null;
  #failure: LetoError | null = null;
  /** The mark that `load` has found. */
  clockMark: StoredClockMark | null = null;
  /** True if `load` has found that a crash left the last write incomplete. */
  wasTorn = false;
  /** Called when the disk thread has to wait for a free file descriptor. */
  onShortage: () => void = () => {};

  /** `onFailed` is called at most once, when the disk or its thread fails. No write is acknowledged after that. */
  constructor(port: MessagePort, onFailed: (error: LetoError) => void) {
    this.#port = port;
    this.#onFailed = onFailed;
    port.on('message', (reply: DiskReply | null) => this.#receive(reply ?? persisted));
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
  persist(
    persist: Persist,
    onPersisted: (snapshotDrop: SnapshotDrop | null) => void,
    clockMark: StoredClockMark | null = null,
  ): void {
    if (this.#failure) return;
    const onReply = (reply: DiskReply) => {
      if (reply.type === 'persisted') onPersisted(reply.snapshotDrop);
    };
    this.#awaitReply({ onReply, onFailed: this.#onFailed });
    const request = { type: 'persist', ...encodePersist(this.#writer, persist) } as const;
    this.#post(clockMark ? { ...request, clockMark } : request);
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
    const read = Promise.withResolvers<SnapshotChunk | null>();
    this.#reads.set(keyOf(chunkId), read);
    this.#post({ type: 'readChunk', chunkId });
    return read;
  }

  /** Disconnects gracefully. Without this call, the disk thread assumes that the node was killed. */
  close(): void {
    this.#failure ??= threadGoneError();
    this.#port.removeAllListeners();
    this.#post({ type: 'detach' });
    this.#port.close();
  }

  #loadPart(from: LogIndex): Promise<LogPart> {
    return new Promise((resolve, reject) => {
      if (this.#failure) {
        reject(this.#failure);
        return;
      }
      const onReply = (reply: DiskReply) => {
        if (reply.type !== 'loaded') return;
        this.clockMark ??= reply.clockMark;
        this.wasTorn = reply.wasTorn;
        resolve(reply.part);
      };
      this.#awaitReply({ onReply, onFailed: reject });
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
        this.#finishRequest(reply);
        break;
      default:
        unreachable(reply);
    }
  }

  #finishRequest(reply: DiskReply): void {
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

function threadGoneError(): LetoError {
  return new LetoError('LETO_DISK_FAILED', 'the disk thread ended; restart the node');
}
