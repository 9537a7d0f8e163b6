/** An input of `Replica.handle`. The outputs are `Effects`. */

import type { ChunkRequest, Message, NodeId, SnapshotChunk } from '../raft/index.js';
import type { AdminRequest } from './admin-request.js';
import type { Request } from './request.js';

export type Input =
  /** `dateMs` is the date in whole ms since 1970. Without it, commands with dates are refused. */
  | { readonly type: 'clock'; readonly nowMs: number; readonly dateMs?: number }
  | { readonly type: 'tick' }
  /** Invalidates the lease: the clock speed changed, or a node was paused, single-stepped or had its timer aligned. */
  | { readonly type: 'timeDisturbed' }
  /** Makes the election timer expire now. */
  | { readonly type: 'electionTimeout' }
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'persisted' }
  | { readonly type: 'request'; readonly request: Request }
  | { readonly type: 'admin'; readonly request: AdminRequest }
  /** Answers one of `Effects.chunkRequests`. `chunk` is null when its snapshot was replaced. */
  | {
      readonly type: 'chunk';
      readonly request: ChunkRequest;
      readonly chunk: SnapshotChunk | null;
    }
  /** A backup reads a chunk of the current snapshot. */
  | { readonly type: 'snapshotRead' }
  | { readonly type: 'peerLost'; readonly peer: NodeId }
  /** The newest rule set (version of the command limits and costs) that a peer supports; null on disconnect. */
  | { readonly type: 'peerRuleSet'; readonly peer: NodeId; readonly ruleSetMax: number | null }
  /** Reports the `host:port` at which a node, or this one, listens for peers; null when it no longer does. */
  | { readonly type: 'nodeAddress'; readonly node: NodeId; readonly address: string | null };
