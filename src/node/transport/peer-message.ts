/** What one node sends to another: Raft's messages, what clients publish for clients of the other, and digests. */

import type { ByteString } from '../../core/base/index.js';
import type { LogIndex, Message, NodeId, Term } from '../../core/raft/index.js';

/**
 * A message of PUBLISH or SPUBLISH on its way to the subscribers at another node. Raft never sees it, and
 * it is lost where the network loses it, as in Redis.
 */
export interface Publication {
  readonly type: 'Publish';
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's currentTerm, as in all messages. */
  readonly term: Term;
  readonly isSharded: boolean;
  readonly channel: ByteString;
  readonly text: ByteString;
}

/** The recent digests of the sender's state, by index. Raft never sees them: see node/runtime/state-comparison.ts. */
export interface DigestReport {
  readonly type: 'Digests';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly digests: ReadonlyMap<LogIndex, number>;
}

export type PeerMessage = Message | Publication | DigestReport;

export function isOfRaft(message: PeerMessage): message is Message {
  return message.type !== 'Publish' && message.type !== 'Digests';
}
