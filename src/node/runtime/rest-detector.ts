/**
 * Detects that a node is at rest: for a while it has only exchanged punctual heartbeats that change nothing. The driver
 * then leaves out the work that only other inputs need. Reasons: docs/internals/design.md#cpu-time-of-an-idle-node
 */

import type { Message, RaftState } from '../../core/raft/index.js';
import type { Effects } from '../../core/replica/index.js';

/** How long nothing else must have happened. */
export const restAfterMs = 500;
/** A longer gap between two turns ends the rest: heartbeats are missing, or the thread has stalled. */
const gapMsMax = 200;

export class RestDetector {
  readonly #raft: Readonly<RaftState>;
  readonly #gapMsMax: number;
  #isInterrupted = true;
  #activeAtMs = 0;
  #turnAtMs = 0;
  #firstLogIndex = 0;

  constructor(raft: Readonly<RaftState>) {
    this.#raft = raft;
    this.#gapMsMax = Math.min(gapMsMax, raft.options.electionTimeoutMsMin / 2);
  }

  get isAtRest(): boolean {
    return !this.#isInterrupted && this.#turnAtMs - this.#activeAtMs >= restAfterMs;
  }

  /** True if Raft's clock has moved on too far since the latest turn. */
  get isLate(): boolean {
    return this.#raft.nowMs - this.#turnAtMs > this.#gapMsMax;
  }

  /** Must be called for every input other than a timer or a routine message. */
  interrupt(): void {
    this.#isInterrupted = true;
  }

  /** True for an incoming heartbeat, or a reply to one, that only confirms what this node knows. */
  isRoutine(message: Message): boolean {
    const { currentTerm, commitIndex, leaderId, leadership } = this.#raft;
    if (message.term !== currentTerm) return false;
    if (message.type === 'AppendEntries') {
      const { from, entries, leaderCommit } = message;
      return entries.length === 0 && from === leaderId && leaderCommit === commitIndex;
    }
    if (message.type !== 'AppendEntriesReply' || message.rejection) return false;
    const progress = leadership?.progress.get(message.from);
    return progress?.mode === 'replicate' && progress.matchIndex === message.matchIndex;
  }

  turnTaken(effects: Effects): void {
    const { nowMs, log } = this.#raft;
    const { firstIndex } = log;
    const hasEvicted = firstIndex !== this.#firstLogIndex;
    if (this.#isInterrupted || this.isLate || hasEvicted || !hasOnlyHeartbeats(effects))
      this.#activeAtMs = nowMs;
    this.#isInterrupted = false;
    this.#turnAtMs = nowMs;
    this.#firstLogIndex = firstIndex;
  }
}

function hasOnlyHeartbeats(effects: Effects): boolean {
  const { persist, hasMore, messages, events, answers, adminAnswers, chunkRequests } = effects;
  const otherCount = events.length + answers.length + adminAnswers.length + chunkRequests.length;
  return !persist && !hasMore && otherCount === 0 && messages.every(isHeartbeatOrReply);
}

export function isHeartbeatOrReply(message: Message): boolean {
  if (message.type === 'AppendEntries') return message.entries.length === 0;
  return message.type === 'AppendEntriesReply' && !message.rejection;
}
