/**
 * The messages between a disk thread (disk-worker.ts), the supervisor that starts it, the disks in it
 * (disk-server.ts), and the lives of their nodes (disk-client.ts).
 */

import type { MessagePort } from 'node:worker_threads';
import type { ErrorData } from '../../../core/base/index.js';
import type { DiskFault } from '../../../core/control/index.js';
import type { LogIndex } from '../../../core/raft/index.js';
import type { DataOptions } from '../data-folder.js';
import type { EncodedPersist } from '../log/encoded-persist.js';
import type { LogPart } from '../log/log-part.js';
import type { LogRecord } from '../log/log-record.js';
import type { EncodedSnapshotChunk } from '../snapshots/snapshot-chunk.js';
import type { LogLoan } from './log-loan.js';

/**
 * A message from the supervisor to a disk thread. It must not terminate the thread, and the process must
 * not exit before all disks in it are closed.
 */
export type DiskThreadCommand =
  /** Opens the disk of one more node, whose commands and reports go through `port`. */
  | { readonly type: 'open'; readonly port: MessagePort; readonly options: DataOptions }
  /** Ends the thread. All its disks must be closed. */
  | { readonly type: 'end' };

/**
 * A message from the supervisor to a disk. The supervisor ends it with `close`, even after a failure. A
 * life may attach before the disk reports `opened`.
 */
export type DiskCommand =
  /** Serves a new life of the node on `port`; the port of the last life is closed. */
  | { readonly type: 'attach'; readonly port: MessagePort }
  /** Sets the fault that applies from the next write on. `faultObeyed` is the answer. */
  | { readonly type: 'fault'; readonly fault: DiskFault }
  | { readonly type: 'close' };

/** A message from a disk to the supervisor. */
export type DiskReport =
  | { readonly type: 'opened' }
  | { readonly type: 'faultObeyed' }
  /** The disk confirms no more writes; close it and open another one. */
  | { readonly type: 'failed'; readonly error: ErrorData }
  /** The database is closed and its lock is free; the port closes. */
  | { readonly type: 'closed' };

/**
 * A request that a node posts to its port. The node may load or persist again only after the reply,
 * but it may ask for chunks of the snapshot in force at any time.
 */
export type DiskRequest =
  | { readonly type: 'load'; readonly from: LogIndex }
  | ({ readonly type: 'persist' } & EncodedPersist)
  /** The records that the node has synced itself. It has no reply, and precedes any other write or load. */
  | { readonly type: 'appended'; readonly records: readonly LogRecord[] }
  /** The last request of a life that stops by itself. A port that closes without it is a kill. */
  | { readonly type: 'detach' }
  | { readonly type: 'readChunk'; readonly chunkId: ChunkId };

/** Names one chunk of a snapshot. */
export interface ChunkId {
  readonly snapshotIndex: LogIndex;
  readonly number: number;
}

/** A reply of the disk thread to a `DiskRequest`. */
export type DiskReply =
  /** The reply comes later: the disk waits until the process has file descriptors again. */
  | { readonly type: 'delayed' }
  | { readonly type: 'loaded'; readonly part: LogPart; readonly loan: LogLoan | null }
  | { readonly type: 'persisted'; readonly loan: LogLoan | null }
  | {
      readonly type: 'chunk';
      readonly chunkId: ChunkId;
      readonly chunk: EncodedSnapshotChunk | null;
    }
  | { readonly type: 'failed'; readonly error: ErrorData };
