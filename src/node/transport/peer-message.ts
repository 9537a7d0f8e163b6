/** The messages between nodes: Raft messages, pub/sub messages, and state digests. */

import type { ByteString } from '../../core/base/index.ts';
import type { LogIndex, Message, NodeId, Term } from '../../core/raft/index.ts';

/** A PUBLISH or SPUBLISH message for another node's subscribers. It bypasses Raft and may be lost, as in Redis. */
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

/** Checksums of the sender's state machine at recent log indexes, to detect divergence. Raft never sees them. */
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
