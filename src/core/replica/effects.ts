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

/** Writes from one entry to another whose clients are told `uncertain`, and why. */
export interface UncertainWrites {
  readonly from: LogIndex;
  readonly to: LogIndex;
  readonly reason:
    | { readonly type: 'leadershipLost' }
    /** `waitedMs` is in virtual time. */
    | { readonly type: 'noQuorum'; readonly waitedMs: number };
}

/**
 * What the driver must do. It may do it in any order, because Raft releases a message or an answer
 * only once what must precede it is on disk (src/core/raft/ready.ts).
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
  /** The entries that left the log without being committed, as far as this node knows (3.5). */
  readonly dropped: readonly Entry[];
  /** What `answers` say of writes that may or may not be committed. */
  readonly uncertain: readonly UncertainWrites[];
  /** True when more is ready than fits one turn, so that effects must be taken again soon. */
  readonly hasMore: boolean;
}

/**
 * Joins what Raft has ready with what the replica adds. Each field is named, since V8 takes a hundred times as
 * long for an object that begins with a spread, and every turn makes one.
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
