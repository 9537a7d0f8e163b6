/** The requests of clients and their answers. For admin commands see admin-request.ts. */

import type { Reply } from '../base/index.js';
import type { Command, SessionSerial } from '../kv/index.js';
import type { LogIndex, NodeId, ReadMode } from '../raft/index.js';

/** What the requests of one connection share, so that a read sees the writes sent before it. */
export interface RequestClient {
  /** The index of the connection's latest write that was proposed; 0 before the first. */
  lastWriteIndex: LogIndex;
  readMode: ReadMode;
  /**
   * Set when a node sends a refused or uncertain write of this client again. Such an outcome makes it `broken`, and
   * then every write is refused: none may overtake the retries. The sender of the retries restores `kept`.
   */
  writeOrder?: 'kept' | 'broken' | null;
}

/** A command that is to be answered. The answer refers to the same object. */
export interface Request {
  readonly command: Command;
  readonly client: RequestClient;
  /** Makes a write take effect once, however often it is sent (6.3). Null without a session. */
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

/** The outcomes of commands for which a node lacks room. */
export const overloaded: Outcome = { type: 'overloaded' };
export const outOfMemory: Outcome = { type: 'outOfMemory' };

export interface Answer {
  readonly request: Request;
  readonly outcome: Outcome;
  /** The index of the entry of a write; null when none was proposed. */
  readonly index: LogIndex | null;
}
