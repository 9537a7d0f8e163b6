/** The effects of a replica, which the driver of a node or the simulator carries out. */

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
    /** `waitedMs` is in virtual time. */
    | { readonly type: 'noQuorum'; readonly waitedMs: number };
}

/**
 * The work that the driver must do. Any order is safe, because Raft releases a message or an answer only after the
 * state it depends on is durable (src/core/raft/ready.ts).
 */
export interface Effects {
  /**
   * One atomic batch to write and sync, followed by the input `persisted`. Null when there is none.
   */
  readonly persist: Persist | null;
  readonly messages: readonly Message[];
  readonly answers: readonly Answer[];
  readonly adminAnswers: readonly AdminAnswer[];
  /** Chunks of the current snapshot to read from the disk, each answered by the input `chunk`. */
  readonly chunkRequests: readonly ChunkRequest[];
  readonly events: readonly RaftEvent[];
  /** Entries removed from the log that were not known to be committed (3.5). */
  readonly dropped: readonly Entry[];
  /** The writes that `answers` reports as uncertain, summarized as index ranges. */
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
