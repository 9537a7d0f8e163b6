/** The events that drive a replica through `Replica.handle`: time, messages, requests and finished disk I/O. */

import type { ChunkRequest, Message, NodeId, SnapshotChunk, SnapshotDrop } from '../raft/index.ts';
import type { AdminRequest } from './admin-request.ts';
import type { Request } from './request.ts';

export type Input =
  /** Tells the replica the time. Commands such as PEXPIREAT also need `dateMs`, the Unix time in whole ms. */
  | { readonly type: 'clock'; readonly nowMs: number; readonly dateMs?: number }
  | { readonly type: 'tick' }
  /** Voids the leader's lease, after the user changed the clock speed, paused or stepped a node, or moved a timer. */
  | { readonly type: 'timeDisturbed' }
  /** Makes the election timer expire now. */
  | { readonly type: 'electionTimeout' }
  | { readonly type: 'message'; readonly message: Message }
  /** Confirms the write in flight, apart from its optional snapshot if `snapshotDrop` is set. */
  | { readonly type: 'persisted'; readonly snapshotDrop?: SnapshotDrop | null }
  /** The write in flight has taken another `ms`: see `Raft.diskWaited`. */
  | { readonly type: 'diskWaited'; readonly ms: number }
  | { readonly type: 'request'; readonly request: Request }
  | { readonly type: 'admin'; readonly request: AdminRequest }
  /** Delivers a snapshot chunk that `Effects.chunkRequests` asked for, or null if that snapshot was replaced. */
  | {
      readonly type: 'chunk';
      readonly request: ChunkRequest;
      readonly chunk: SnapshotChunk | null;
    }
  /** Reports that a backup is reading the current snapshot, which delays its replacement. */
  | { readonly type: 'snapshotRead' }
  | { readonly type: 'peerLost'; readonly peer: NodeId }
  /** `ruleSetMax` is the newest version of the command limits that `peer` supports. */
  | { readonly type: 'peerRuleSet'; readonly peer: NodeId; readonly ruleSetMax: number }
  /** Reports a peer's store id, which the leader records; null when it disconnects. */
  | { readonly type: 'peerStore'; readonly peer: NodeId; readonly storeId: string | null }
  /** Reports the `host:port` at which a node (possibly this one) listens for peers; null when it no longer does. */
  | { readonly type: 'nodeAddress'; readonly node: NodeId; readonly address: string | null };
