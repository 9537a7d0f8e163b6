/** The I/O that a replica asks its caller to perform: disk writes, messages to peers and answers to clients. */

import type { LogIndex, Ready } from '../raft/index.ts';
import type { AdminAnswer } from './admin-request.ts';
import type { Answer } from './request.ts';

/** A range of log entries whose clients were answered `uncertain` (outcome unknown), and the reason. */
export interface UncertainWrites {
  readonly from: LogIndex;
  readonly to: LogIndex;
  readonly reason:
    | { readonly type: 'leadershipLost' }
    /** The writes were not committed within `waitedMs`, measured on the node's (possibly simulated) clock. */
    | { readonly type: 'noQuorum'; readonly waitedMs: number };
}

/**
 * The I/O that the replica's caller must perform. Any order is safe, because Raft releases a message or an answer only
 * after the state it depends on is durable (src/core/raft/ready.ts). Report back to `Replica.handle`: with `persisted`
 * for `persist`, and with a `chunk` for each of `chunkRequests`.
 */
export interface Effects extends Omit<Ready, 'committed' | 'readResults'> {
  readonly answers: readonly Answer[];
  readonly adminAnswers: readonly AdminAnswer[];
  /** The log index ranges of the writes in `answers` whose outcome is unknown. */
  readonly uncertain: readonly UncertainWrites[];
  /** True when work was deferred, so `takeEffects` must be called again soon. */
  readonly hasMore: boolean;
}
