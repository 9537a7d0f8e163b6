/**
 * Tracks the offset from log time (the cluster's clock, see log-clock.ts) to wall-clock time. Commands that need a
 * date, such as PEXPIREAT, carry it in their log entry. The driver reads the system clock and passes it in.
 *
 * Expiry times are still stored in log time, so setting the system clock moves none of them. Rewriting PEXPIREAT as
 * PEXPIRE before logging it would not work for calls inside scripts, or for dates in the past.
 */

import type { CommandMetadata } from '../kv/index.ts';
import type { Request } from './request.ts';

/**
 * Nodes convert the cluster's clock to dates with a shared offset, so that PEXPIRETIME returns exactly what PEXPIREAT
 * was given. A node whose wall clock disagrees by more than this uses an offset of its own.
 */
const driftMsMax = 50;

/** How far rounding to whole ms may put the date in a log entry ahead of the leader's wall clock. */
const roundingMs = 1;

export class Calendar {
  #dateMs: number | null = null;
  /** Wall-clock time minus the cluster's clock, according to the latest applied entry that carried both. */
  #agreedMs = Number.POSITIVE_INFINITY;
  /** Wall-clock time minus the cluster's clock, as measured locally. Used when `#agreedMs` is too far off. */
  #ownMs = Number.POSITIVE_INFINITY;

  get dateMs(): number | null {
    return this.#dateMs;
  }

  /** Records the wall-clock time, in whole ms since 1970. Must be called on every clock update. */
  setDate(dateMs: number | null): void {
    this.#dateMs = dateMs;
  }

  /** Records wall-clock time minus the cluster's clock, as given by an applied log entry. Ignores null. */
  adoptOffset(aheadMs: number | null): void {
    this.#agreedMs = aheadMs ?? this.#agreedMs;
  }

  /**
   * Returns wall-clock time minus the cluster's clock (`logTimeMs`), in whole ms. Null if wall-clock time is unknown.
   * @param earlyMsMax How far the resulting date may be ahead of this machine's clock.
   */
  aheadOf(logTimeMs: number, earlyMsMax = driftMsMax): number | null {
    if (this.#dateMs === null) return null;
    const aheadMs = this.#dateMs - logTimeMs;
    if (isWithin(this.#agreedMs - aheadMs, earlyMsMax)) return this.#agreedMs;
    if (!isWithin(this.#ownMs - aheadMs, earlyMsMax)) this.#ownMs = aheadMs;
    return this.#ownMs;
  }

  /** Returns the metadata for a request's log entry, with the wall-clock time for commands such as PEXPIREAT. */
  metadataOf({ command: { spec, args }, session }: Request, logTimeMs: number): CommandMetadata {
    // If the entry's date were ahead of the wall clock, a key set with PXAT would expire early. So tolerate only a
    // rounding error.
    const aheadMs = spec.needsDate?.(args) ? this.aheadOf(logTimeMs, roundingMs) : null;
    if (aheadMs === null) return { logTimeMs, session };
    return { logTimeMs, session, dateMs: logTimeMs + aheadMs };
  }
}

function isWithin(earlyMs: number, earlyMsMax: number): boolean {
  return earlyMs >= -driftMsMax && earlyMs <= earlyMsMax;
}
