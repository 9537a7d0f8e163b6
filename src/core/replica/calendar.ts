/**
 * Tracks the offset from log time (the cluster's clock, see log-clock.ts) to wall-clock time. Commands that need a
 * date, such as PEXPIREAT, carry it in their log entry. The driver reads the system clock and passes it in.
 */

import type { CommandMetadata } from '../kv/index.js';
import type { Request } from './request.js';

/**
 * The clock skew tolerated before a node switches from the cluster's offset to its own. While all nodes share one
 * offset, PEXPIRETIME returns exactly the date that PEXPIREAT was given.
 */
const driftMsMax = 50;

/** How far an entry's date may be ahead of the leader's wall clock, to allow for rounding both to whole ms. */
const roundingMs = 1;

export class Calendar {
  #dateMs: number | null = null;
  /** The cluster's offset (date minus log time), taken from the latest entry that carried a date. */
  #agreedMs = Number.POSITIVE_INFINITY;
  /** The local offset, used while this node's clocks disagree with `#agreedMs`, as after a delayed heartbeat. */
  #ownMs = Number.POSITIVE_INFINITY;

  /** Records the wall-clock time, in whole ms since 1970. Must be called on every clock update. */
  setDate(dateMs: number | null): void {
    this.#dateMs = dateMs;
  }

  /** Adopts the offset (date minus log time) of an applied entry. Pass null when the entry has no date. */
  adoptOffset(aheadMs: number | null): void {
    this.#agreedMs = aheadMs ?? this.#agreedMs;
  }

  /**
   * Returns the offset from log time to the date, in whole ms. Null when the date is unknown.
   * @param earlyMsMax How far the resulting date may be ahead of this machine's clock.
   */
  aheadOf(logTimeMs: number, earlyMsMax = driftMsMax): number | null {
    if (this.#dateMs === null) return null;
    const aheadMs = this.#dateMs - logTimeMs;
    if (isWithin(this.#agreedMs - aheadMs, earlyMsMax)) return this.#agreedMs;
    if (!isWithin(this.#ownMs - aheadMs, earlyMsMax)) this.#ownMs = aheadMs;
    return this.#ownMs;
  }

  /** Returns the metadata for a request's log entry, including the date if the command needs it. */
  metadataOf({ command: { spec, args }, session }: Request, logTimeMs: number): CommandMetadata {
    // Tolerate only rounding error here: a date in the future would make a PXAT key expire early.
    const aheadMs = spec.needsDate?.(args) ? this.aheadOf(logTimeMs, roundingMs) : null;
    if (aheadMs === null) return { logTimeMs, session };
    return { logTimeMs, session, dateMs: logTimeMs + aheadMs };
  }
}

function isWithin(earlyMs: number, earlyMsMax: number): boolean {
  return earlyMs >= -driftMsMax && earlyMs <= earlyMsMax;
}
