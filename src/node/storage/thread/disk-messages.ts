/**
 * The messages that the disk thread (disk-worker.ts) and its per-node disks (disk-server.ts) exchange with the
 * supervisor and with the nodes (disk-client.ts).
 */

import type { MessagePort } from 'node:worker_threads';
import type { ErrorData } from '../../../core/base/index.ts';
import type { DiskFault } from '../../../core/control/index.ts';
import type { LogIndex, SnapshotDrop } from '../../../core/raft/index.ts';
import type { DataOptions } from '../data-folder.ts';
import type { StoredClockMark } from '../log/clock-mark-file.ts';
import type { EncodedPersist } from '../log/encoded-persist.ts';
import type { LogPart } from '../log/log-part.ts';
import type { EncodedSnapshotChunk } from '../snapshots/snapshot-chunk.ts';

/**
 * A message from the supervisor to the disk thread. The supervisor must never terminate that thread, and the process
 * must not exit until all its disks are closed.
 */
export type DiskThreadCommand =
  /** Opens a node's storage. `port` carries the `DiskCommand` and `DiskReport` messages for it. */
  | { readonly type: 'open'; readonly port: MessagePort; readonly options: DataOptions }
  /** Ends the thread. All its disks must be closed. */
  | { readonly type: 'end' };

/**
 * A message from the supervisor to one node's disk. The supervisor must send `close` last, even after a failure. It may
 * send `attach` before the disk reports `opened`.
 */
export type DiskCommand =
  /**
   * Tells the disk to serve a newly started node on `port`, and to close the node's previous port. With `clearsFailure`,
   * a disk that failed during the node's previous run reopens its data, and reports `opened` again.
   */
  | { readonly type: 'attach'; readonly port: MessagePort; readonly clearsFailure?: boolean }
  /** Injects a disk fault from the next write on. Acknowledged by a `faultObeyed` message. */
  | { readonly type: 'fault'; readonly fault: DiskFault }
  /** Says that the node has ended, in whatever way. Acknowledged by a `quiet` message. */
  | { readonly type: 'nodeEnded' }
  | { readonly type: 'close' };

/** A message from a disk to the supervisor. */
export type DiskReport =
  | { readonly type: 'opened' }
  | { readonly type: 'faultObeyed' }
  /** The disk has finished all the work that the ended node left behind. */
  | { readonly type: 'quiet' }
  /** The disk has failed and accepts no more writes. Close it and open a new one. */
  | { readonly type: 'failed'; readonly error: ErrorData }
  /** The node's storage is closed and unlocked. This is the last message on the port. */
  | { readonly type: 'closed' };

/**
 * A request from a node to its disk. A load or persist must wait for the reply to the previous one, but snapshot chunks
 * may be requested at any time.
 */
export type DiskRequest =
  | { readonly type: 'load'; readonly from: LogIndex }
  | ({ readonly type: 'persist' } & EncodedPersist)
  /** The last request on a graceful stop. If the port closes without it, the node was killed. */
  | { readonly type: 'detach' }
  | { readonly type: 'readChunk'; readonly chunkId: ChunkId };

export interface ChunkId {
  readonly snapshotIndex: LogIndex;
  readonly number: number;
}

/** The usual reply, `persisted` without a dropped snapshot, is sent as null, which is cheaper to clone. */
export type DiskReply =
  /** The process is out of file descriptors. The disk thread keeps retrying, and sends the real reply later. */
  | { readonly type: 'delayed' }
  | {
      readonly type: 'loaded';
      readonly part: LogPart;
      readonly clockMark: StoredClockMark | null;
      readonly wasTorn: boolean;
    }
  | { readonly type: 'persisted'; readonly snapshotDrop: SnapshotDrop | null }
  | {
      readonly type: 'chunk';
      readonly chunkId: ChunkId;
      readonly chunk: EncodedSnapshotChunk | null;
    }
  | { readonly type: 'failed'; readonly error: ErrorData };
