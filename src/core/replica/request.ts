/** The requests of clients and their answers. For admin commands see admin-request.ts. */

import type { Reply } from '../base/index.ts';
import type { Command, SessionSerial } from '../kv/index.ts';
import type { LogIndex, NodeId, ReadMode } from '../raft/index.ts';

/** Per-connection state, which ensures that a read sees the connection's earlier writes. */
export interface RequestClient {
  /** The index of the connection's latest write that was proposed; 0 before the first. */
  lastWriteIndex: LogIndex;
  readMode: ReadMode;
  /**
   * Keeps a client's writes in order when the node retries them. A `notLeader` or `uncertain` outcome sets `broken`;
   * further writes are then refused, so that none overtakes the retry, until the retrying code resets it to `kept`.
   */
  writeOrder?: 'kept' | 'broken' | null;
  /** @internal True when the caller forwards a request to the leader after the outcome `notLeader`. */
  readonly isProxied?: boolean;
}

/** A client's pending command. Its Answer refers back to this object. */
export interface Request {
  readonly command: Command;
  readonly client: RequestClient;
  /** The client id and serial number that make a retried write apply only once (dissertation 6.3), if any. */
  readonly session: SessionSerial | null;
}

/**
 * The reply of the command, or why there is none. After `notLeader`, `overloaded` and `outOfMemory`
 * the command did not and will not take effect. After `uncertain` it may have, or may still do so.
 */
export type Outcome =
  | Reply
  | { readonly type: 'notLeader'; readonly leader: NodeId | null }
  | { readonly type: 'uncertain'; readonly reason: string }
  | { readonly type: 'overloaded' }
  | { readonly type: 'outOfMemory' };

/** The outcomes of commands rejected because of backpressure or the memory limit. */
export const overloaded: Outcome = { type: 'overloaded' };
export const outOfMemory: Outcome = { type: 'outOfMemory' };

export interface Answer {
  readonly request: Request;
  readonly outcome: Outcome;
  /** The index of the entry of a write; null when none was proposed. */
  readonly index: LogIndex | null;
}
