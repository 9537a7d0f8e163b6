/** The I/O that a replica asks its caller to perform: disk writes, messages to peers and answers to clients. */

import type {
  ChunkRequest,
  Entry,
  LogIndex,
  Message,
  Persist,
  RaftEvent,
  Ready,
} from '../raft/index.js';
import type { AdminAnswer } from './admin-request.js';
import type { Answer } from './request.js';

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
 * after the state it depends on is durable (src/core/raft/ready.ts).
 */
export interface Effects {
  /** A batch to write and sync atomically, or null. Confirm it by passing `persisted` to `Replica.handle`. */
  readonly persist: Persist | null;
  readonly messages: readonly Message[];
  readonly answers: readonly Answer[];
  readonly adminAnswers: readonly AdminAnswer[];
  /** Snapshot chunks to read from the disk. Pass each to `Replica.handle` as a `chunk` input. */
  readonly chunkRequests: readonly ChunkRequest[];
  readonly events: readonly RaftEvent[];
  /** Entries removed from the log that were not known to be committed (dissertation 3.5). */
  readonly dropped: readonly Entry[];
  /** The log index ranges of the writes in `answers` whose outcome is unknown. */
  readonly uncertain: readonly UncertainWrites[];
  /** True when work was deferred, so `takeEffects` must be called again soon. */
  readonly hasMore: boolean;
}

/**
 * Merges Raft's Ready with the replica's own effects. The fields are listed explicitly because this is a hot path, and
 * V8 is 100x slower for an object literal that begins with a spread.
 */
export function joinEffects(
  { persist, messages, chunkRequests, events, dropped }: Ready,
  own: Pick<Effects, 'answers' | 'adminAnswers' | 'uncertain' | 'hasMore'>,
): Effects {
  const { answers, adminAnswers, uncertain, hasMore } = own;
  return {
    persist,
    messages,
    answers,
    adminAnswers,
    chunkRequests,
    events,
    dropped,
    uncertain,
    hasMore,
  };
}
