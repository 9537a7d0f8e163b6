/** Passes the cluster's virtual time to a node's Raft core. Both real and simulated nodes use it. */

import type { ClusterClock } from '../../core/control/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import type { SleepMeter } from '../platform/index.ts';
import type { StoredClockMark } from '../storage/index.ts';

/** If the date gains this much on the cluster's clock, the host may have slept. Asking the system in each turn is slow. */
const sleepMsMin = 1000;

export class ClockReader {
  readonly #clock: ClusterClock;
  /** How many timing disturbances, such as speed changes or pauses, the clock had counted at the last `update`. */
  #knownChanges: number;
  #knownHungMs: number;
  readonly #dateMs: () => number;
  readonly #isTrusted: boolean;
  readonly #sleep: Pick<SleepMeter, 'take'> | null;
  /** The date minus the cluster's clock, at the last `update`. */
  #dateAheadMs = Number.NEGATIVE_INFINITY;

  /**
   * `dateMs` returns Unix time in whole milliseconds. With `isTrusted`, the replica is not notified of clock changes,
   * which models a node that is unaware that its clock is wrong.
   */
  constructor(
    clock: ClusterClock,
    dateMs = Date.now,
    isTrusted = false,
    sleep: Pick<SleepMeter, 'take'> | null = null,
  ) {
    this.#sleep = sleep;
    this.#isTrusted = isTrusted;
    this.#clock = clock;
    this.#dateMs = dateMs;
    this.#knownChanges = clock.changeCount;
    this.#knownHungMs = clock.hungMs;
  }

  /** True if something has disturbed timing since the last `update`, such as a speed change or a paused node. */
  get hasNews(): boolean {
    return this.#clock.changeCount !== this.#knownChanges;
  }

  /**
   * Tells the replica the time, and whether timing was disturbed, such as by a pause. Call before each batch of inputs.
   * The disturbance count is read before the time, so one between the two reads is reported by the next call.
   */
  update(replica: Replica): void {
    const { changeCount, nowMs } = this.#clock;
    const dateMs = this.#dateMs();
    replica.handle({ type: 'clock', nowMs, dateMs });
    if (dateMs - nowMs >= this.#dateAheadMs + sleepMsMin) this.#countSleep(replica);
    this.#dateAheadMs = dateMs - nowMs;
    if (changeCount !== this.#knownChanges && !this.#isTrusted)
      replica.handle({ type: 'timeDisturbed' });
    this.#knownChanges = changeCount;
    // After `fg`, a node may get a read before the hang is declared over. It must not answer with an expired key.
    const { hungMs } = this.#clock;
    if (hungMs <= this.#knownHungMs) return;
    replica.hangEnded(hungMs - this.#knownHungMs);
    this.#knownHungMs = hungMs;
  }

  /** The host's sleep is a hang of all its nodes, during which keys go on expiring. */
  #countSleep(replica: Replica): void {
    const sleptMs = (this.#sleep?.take() ?? 0) * this.#clock.speed;
    if (sleptMs > 0) replica.hangEnded(sleptMs);
  }

  /** Returns the mark to store ahead of the replica's write, if one is due. Its `nowMs` includes hangs. */
  takeMark(replica: Replica): StoredClockMark | null {
    const mark = replica.takeClockMark();
    return mark && { ...mark, nowMs: mark.nowMs + this.#knownHungMs, clockId: this.#clock.id };
  }

  /**
   * Tells a new replica how long ago it stored `mark`. The cluster's clock measures that if it has outlived the node, so
   * that time which a user has stopped does not count.
   */
  resume(replica: Replica, mark: StoredClockMark): void {
    // The date is read first, so that a delay between the two readings makes no key expire early.
    const dateMs = this.#dateMs();
    const { nowMs, id } = this.#clock;
    replica.handle({ type: 'clock', nowMs, dateMs });
    const isSameClock = mark.clockId === id;
    // The date already includes any sleep so far.
    if (!isSameClock) this.#sleep?.take();
    replica.resumeClock(
      mark,
      isSameClock ? nowMs + this.#knownHungMs - mark.nowMs : dateMs - mark.dateMs,
    );
  }
}
