/**
 * How far the date is ahead of log time, as this node sees it. Log time has no date (log-clock.ts), so the entry
 * of a command that needs one carries it. The clock of the machine is read by the driver, not here.
 */

import type { CommandMetadata } from '../kv/index.js';
import type { Request } from './request.js';

/**
 * How far the clocks of machines may drift apart before a node goes by its own. Until then all nodes have one
 * difference, and PEXPIRETIME replies with just the date that PEXPIREAT was given.
 */
const driftMsMax = 50;

/** How far the date of an entry may be ahead of the leader's own: both clocks are rounded to whole ms. */
const roundingMs = 1;

export class Calendar {
  #dateMs: number | null = null;
  /** The difference by which the latest entry with a date was made. */
  #agreedMs = Number.POSITIVE_INFINITY;
  /** The difference while the clocks of this node disagree with that, as after a delayed message of the leader. */
  #ownMs = Number.POSITIVE_INFINITY;

  /** Must be called with each reading of the clock. `dateMs` is in whole ms since 1970. */
  tell(dateMs: number | null): void {
    this.#dateMs = dateMs;
  }

  /** Takes over the difference by which an entry was made. Null when the entry has no date. */
  hear(aheadMs: number | null): void {
    this.#agreedMs = aheadMs ?? this.#agreedMs;
  }

  /**
   * Returns the difference in whole ms. Null when the date is not known.
   * @param earlyMsMax How far the resulting date may be ahead of the date of this machine.
   */
  aheadOf(logTimeMs: number, earlyMsMax = driftMsMax): number | null {
    if (this.#dateMs === null) return null;
    const aheadMs = this.#dateMs - logTimeMs;
    if (isWithin(this.#agreedMs - aheadMs, earlyMsMax)) return this.#agreedMs;
    if (!isWithin(this.#ownMs - aheadMs, earlyMsMax)) this.#ownMs = aheadMs;
    return this.#ownMs;
  }

  /** Returns what the entry of a request says about it, with the date if its command needs one. */
  metadataOf({ command: { spec, args }, session }: Request, logTimeMs: number): CommandMetadata {
    // With a date that is ahead, the key of a PXAT would expire early.
    const aheadMs = spec.needsDate?.(args) ? this.aheadOf(logTimeMs, roundingMs) : null;
    if (aheadMs === null) return { logTimeMs, session };
    return { logTimeMs, session, dateMs: logTimeMs + aheadMs };
  }
}

function isWithin(earlyMs: number, earlyMsMax: number): boolean {
  return earlyMs >= -driftMsMax && earlyMs <= earlyMsMax;
}
