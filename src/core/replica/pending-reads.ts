/**
 * Linearizable reads in progress (dissertation 6.4). This file only tracks them; the replica asks Raft for their read
 * indexes and answers them. Reads in `local` mode, which may be stale, need no read index.
 */

import type { Prng } from '../base/index.ts';
import type { LeadershipProof, LogIndex, RaftState, ReadResult } from '../raft/index.ts';
import type { Request } from './request.ts';

/** How long to wait for a reply before resending a ReadIndex request, and how often that wait may double. */
interface Backoff {
  readonly firstMs: number;
  readonly doublingsMax: number;
}

/**
 * Tracks reads through three phases: they are collected during one event loop turn, request a read index as a batch
 * with one readId, and then wait until that index is applied.
 */
export class PendingReads {
  readonly #gathered: Record<LeadershipProof, Request[]> = { round: [], lease: [] };
  /** The batches of reads whose ReadIndex request is unanswered, by the id of that request. */
  readonly #asked = new Map<number, ReadBatch>();
  /** Reads that wait until an index is applied, by that index. */
  readonly #waiting = new Map<LogIndex, WaitingRead[]>();
  readonly #backoff: Backoff;
  #lastReadId: number;
  /** A lower bound on the deadlines of the reads in `#waiting`, so that most timeout checks need not scan them. */
  #waitingDeadlineMs = Number.POSITIVE_INFINITY;

  /**
   * `prng` must be seeded differently on every restart, so that a delayed reply to an earlier incarnation of the node
   * matches no readId.
   */
  constructor(prng: Prng, backoff: Backoff) {
    this.#backoff = backoff;
    this.#lastReadId = prng.below(2 ** 32) * 2 ** 20;
  }

  get isEmpty(): boolean {
    return this.#asked.size === 0 && this.#waiting.size === 0 && !this.hasGathered;
  }

  /** The time of the next ReadIndex retry or read timeout, whichever is first. */
  nextDeadlineMs(state: Readonly<RaftState>): number {
    let nextMs = Number.POSITIVE_INFINITY;
    if (this.#asked.size + this.#waiting.size === 0) return nextMs;
    for (const batch of this.#asked.values()) {
      nextMs = Math.min(nextMs, batch.deadlineMs, retryAtMs(batch, state, this.#backoff));
    }
    for (const waiting of this.#waiting.values()) {
      for (const { deadlineMs } of waiting) nextMs = Math.min(nextMs, deadlineMs);
    }
    return nextMs;
  }

  gather(request: Request): void {
    const proof = request.client.readMode === 'lease' ? 'lease' : 'round';
    this.#gathered[proof].push(request);
  }

  get hasGathered(): boolean {
    return this.#gathered.round.length > 0 || this.#gathered.lease.length > 0;
  }

  /** Batches the reads that arrived since the last call, and returns one ReadIndex request per batch. */
  takeGathered(state: Readonly<RaftState>, deadlineMs: number): ReadIndexRequest[] {
    const indexRequests: ReadIndexRequest[] = [];
    for (const proof of ['round', 'lease'] as const) {
      const requests = this.#gathered[proof];
      if (requests.length === 0) continue;
      this.#gathered[proof] = [];
      this.#lastReadId += 1;
      const readId = this.#lastReadId;
      const { askedAtMs, askedTerm } = askedNow(state);
      this.#asked.set(readId, { requests, proof, deadlineMs, askedAtMs, askedTerm, retryCount: 0 });
      indexRequests.push({ readId, proof });
    }
    return indexRequests;
  }

  /**
   * Returns the ReadIndex requests to retry, in case a request or reply was lost. Retries keep their readId: a reply to
   * the original is just as valid, because that request was also sent after all reads in the batch arrived.
   */
  takeRetries(state: Readonly<RaftState>): ReadIndexRequest[] {
    const indexRequests: ReadIndexRequest[] = [];
    for (const [readId, batch] of this.#asked) {
      if (state.nowMs < retryAtMs(batch, state, this.#backoff)) continue;
      Object.assign(batch, askedNow(state));
      batch.retryCount += 1;
      indexRequests.push({ readId, proof: batch.proof });
    }
    return indexRequests;
  }

  /** Removes and returns the reads that a ReadIndex result belongs to. Empty for a duplicate result. */
  takeAsked({ readId }: ReadResult): readonly Request[] {
    const batch = this.#asked.get(readId);
    this.#asked.delete(readId);
    return batch?.requests ?? [];
  }

  /** Holds a client's read until the log entry at `index` is applied. */
  waitFor(index: LogIndex, request: Request, deadlineMs: number): void {
    const waiting = this.#waiting.get(index);
    if (waiting) waiting.push({ request, deadlineMs });
    else this.#waiting.set(index, [{ request, deadlineMs }]);
    this.#waitingDeadlineMs = Math.min(this.#waitingDeadlineMs, deadlineMs);
  }

  /** Removes and returns the reads that wait for exactly the log entry at `index` to be applied. */
  takeWaitingFor(index: LogIndex): readonly WaitingRead[] {
    const waiting = this.#waiting.get(index);
    if (!waiting) return [];
    this.#waiting.delete(index);
    return waiting;
  }

  /** Removes and returns the reads that wait for any entry up to `index`. Used after a snapshot is installed. */
  takeWaitingUpTo(index: LogIndex): Request[] {
    const covered = [...this.#waiting.keys()].filter((waitingIndex) => waitingIndex <= index);
    return covered.flatMap((waitingIndex) =>
      this.takeWaitingFor(waitingIndex).map(({ request }) => request),
    );
  }

  /** Removes and returns the timed-out reads. Avoids `push(...reads)`, which overflows the stack for a large batch. */
  takeExpired(nowMs: number): Request[] {
    const expired: Request[] = [];
    for (const [readId, batch] of this.#asked) {
      if (batch.deadlineMs > nowMs) break;
      this.#asked.delete(readId);
      for (const request of batch.requests) expired.push(request);
    }
    if (this.#waitingDeadlineMs <= nowMs) this.#takeExpiredWaiting(nowMs, expired);
    return expired;
  }

  #takeExpiredWaiting(nowMs: number, expired: Request[]): void {
    const all = [...this.#waiting];
    this.#waiting.clear();
    this.#waitingDeadlineMs = Number.POSITIVE_INFINITY;
    for (const [index, waiting] of all) {
      for (const { request, deadlineMs } of waiting) {
        if (deadlineMs <= nowMs) expired.push(request);
        else this.waitFor(index, request, deadlineMs);
      }
    }
  }
}

export interface ReadIndexRequest {
  readonly readId: number;
  readonly proof: LeadershipProof;
}

interface ReadBatch {
  readonly requests: readonly Request[];
  readonly proof: LeadershipProof;
  readonly deadlineMs: number;
  askedAtMs: number;
  askedTerm: number;
  retryCount: number;
}

interface WaitingRead {
  readonly request: Request;
  readonly deadlineMs: number;
}

/**
 * Returns when to retry a batch's ReadIndex request. A follower's request may be lost on the network, but a leader's
 * request to itself is lost only when its leadership ends.
 */
function retryAtMs(batch: ReadBatch, state: Readonly<RaftState>, backoff: Backoff): number {
  const isSameTerm = batch.askedTerm === state.currentTerm;
  if (state.leadership) return isSameTerm ? Number.POSITIVE_INFINITY : state.nowMs;
  // Backoff spares a slow leader. Once that leader is gone, it would only delay the failover.
  const backsOff = isSameTerm && state.leaderId !== null;
  const doublings = backsOff ? Math.min(batch.retryCount, backoff.doublingsMax) : 0;
  return batch.askedAtMs + backoff.firstMs * 2 ** doublings;
}

function askedNow({ nowMs, currentTerm }: Readonly<RaftState>) {
  return { askedAtMs: nowMs, askedTerm: currentTerm };
}

/**
 * Returns the index of the connection's latest write, which its reads must wait for, or 0. An index past the end of the
 * log is ignored, because that write was truncated after a leader change.
 */
export function ownWriteIndex(
  { client: { lastWriteIndex } }: Request,
  { log }: Readonly<RaftState>,
): LogIndex | 0 {
  return lastWriteIndex <= log.lastIndex ? lastWriteIndex : 0;
}
