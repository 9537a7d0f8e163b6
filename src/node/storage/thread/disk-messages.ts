/**
 * The messages that the disk thread (disk-worker.ts) and its per-node disks (disk-server.ts) exchange with the
 * supervisor and with the nodes (disk-client.ts).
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
 * A message from the supervisor to the disk thread. The supervisor must never terminate that thread, and the process
 * must not exit until all its disks are closed.
 */
export type DiskThreadCommand =
  /** Opens the disk of one more node, whose commands and reports go through `port`. */
  | { readonly type: 'open'; readonly port: MessagePort; readonly options: DataOptions }
  /** Ends the thread. All its disks must be closed. */
  | { readonly type: 'end' };

/**
 * A message from the supervisor to one node's disk. The supervisor must send `close` last, even after a failure. It may
 * send `attach` before the disk reports `opened`.
 */
export type DiskCommand =
  /** Serves a newly started node on `port`, and closes the port of its previous run. */
  | { readonly type: 'attach'; readonly port: MessagePort }
  /** Sets the fault that applies from the next write on. `faultObeyed` is the answer. */
  | { readonly type: 'fault'; readonly fault: DiskFault }
  | { readonly type: 'close' };

/** A message from a disk to the supervisor. */
export type DiskReport =
  | { readonly type: 'opened' }
  | { readonly type: 'faultObeyed' }
  /** The disk has failed and accepts no more writes. Close it and open a new one. */
  | { readonly type: 'failed'; readonly error: ErrorData }
  /** The database is closed and its lock is free; the port closes. */
  | { readonly type: 'closed' };

/**
 * A request from a node to its disk. A load or persist must wait for the reply to the previous one, but snapshot chunks
 * may be requested at any time.
 */
export type DiskRequest =
  | { readonly type: 'load'; readonly from: LogIndex }
  | ({ readonly type: 'persist' } & EncodedPersist)
  /** Reports records that the node synced itself. Must precede the next `persist` or `load`, and has no reply. */
  | { readonly type: 'appended'; readonly records: readonly LogRecord[] }
  /** The last request on a graceful stop. If the port closes without it, the node was killed. */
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
