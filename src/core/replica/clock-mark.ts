/**
 * Lets log time (log-clock.ts) go on while no node runs. Each node stores a *clock mark*: what log time was at some
 * moment of its own clock. After a restart it adds the time that has passed on that same clock, so it does not matter
 * how far the clocks of two hosts differ.
 *
 * A mark must keep the invariant of log-clock.ts for every entry on the disk. So it is stored ahead of a write, whenever
 * log time has fallen behind it, and it holds only for a log that ends in the term that it names.
 */

import type { RaftState, Term } from '../raft/index.ts';

export interface ClockMark {
  /** The term of the last entry in the node's log. */
  readonly lastTerm: Term;
  readonly logTimeMs: number;
  /** The node's monotonic clock, which is of use only if it outlives the node. */
  readonly nowMs: number;
  readonly dateMs: number;
}

/** Log time and dates are whole ms, so log time seems to fall behind a mark by this much without having done so. */
const aheadMsMax = 2;
/** How far a mark may lag. A follower's clock jitters by the delay of messages, which must not cost a mark each time. */
const behindMsMax = 25;

/** Returns the log time `passedMs` after a mark, less all that the mark and the rounding of `passedMs` may be ahead. */
export function logTimeAfter({ logTimeMs }: ClockMark, passedMs: number): number {
  return logTimeMs + Math.floor(passedMs) - aheadMsMax - 2;
}

export class ClockMarks {
  #stored: ClockMark | null = null;

  /** Returns the mark to store ahead of the next write, or null if the stored one still holds. */
  take({ log, nowMs }: Readonly<RaftState>, logTimeMs: number, dateMs: number): ClockMark | null {
    const stored = this.#stored;
    if (stored?.lastTerm === log.lastTerm) {
      const passedMs = logTimeMs - stored.logTimeMs;
      if (isClose(nowMs - stored.nowMs, passedMs) && isClose(dateMs - stored.dateMs, passedMs))
        return null;
    }
    this.#stored = { lastTerm: log.lastTerm, logTimeMs, nowMs, dateMs };
    return this.#stored;
  }
}

function isClose(ownPassedMs: number, logPassedMs: number): boolean {
  const aheadMs = ownPassedMs - logPassedMs;
  return aheadMs <= aheadMsMax && aheadMs >= -behindMsMax;
}
