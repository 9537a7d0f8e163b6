/** The clocks that nodes read. What changes the time of a whole cluster is in shared-time.ts. */

import type { ClusterClock } from '../../../src/core/control/index.js';
import type { Replica } from '../../../src/core/replica/index.js';
import { ClockReader } from '../../../src/node/runtime/clock-reader.js';

/** The date at the beginning of a simulation, in ms since 1970. */
export const startDateMs = Date.UTC(2026, 0, 1);

/** The monotonic clock of one life of a node, in milliseconds. */
export interface NodeClock {
  /** Returns what the clock shows at the time `worldMs` of the world, which is now. */
  at(worldMs: number): number;
  /** Returns how long it takes, in time of the world, until the clock shows `clockMs`. */
  worldMsUntil(clockMs: number, worldMs: number): number;
  /** Tells the replica the time, at the begin of a turn. */
  tell(replica: Replica, worldMs: number): void;
  /** The date that the replica was told last, in ms since 1970. */
  readonly toldDateMs: number;
  /** True when the replica will learn at its next turn that time was disturbed. */
  readonly hasNews: boolean;
  /** Called when the node's election timer is forced. */
  countChange(): void;
}

/**
 * A clock as each machine has one. It starts anywhere and runs slightly fast or slow. A pause of
 * the node does not stop it, so the node sees it jump afterwards. The date is wrong by as much as the
 * clock is ahead.
 */
export class PrivateClock implements NodeClock {
  readonly hasNews = false;
  toldDateMs = startDateMs;
  readonly #bornAtMs: number;
  #startMs: number;
  /** By how much the date was set, apart from the monotonic clock. */
  #dateSetMs = 0;
  readonly #rate: number;

  constructor(bornAtMs: number, startMs: number, rate: number) {
    this.#bornAtMs = bornAtMs;
    this.#startMs = startMs;
    this.#rate = rate;
  }

  /** Others have clocks of their own, so they do not hear of it. */
  countChange(): void {}

  /** Moves the clock forward. It never goes back within a life, but the date may stay, go back or run ahead. */
  jump(byMs: number): void {
    this.#startMs += byMs;
    this.#dateSetMs += ((Math.floor(byMs) % 4) - 2) * byMs;
  }

  at(worldMs: number): number {
    return this.#startMs + (worldMs - this.#bornAtMs) * this.#rate;
  }

  worldMsUntil(clockMs: number, worldMs: number): number {
    return (clockMs - this.at(worldMs)) / this.#rate;
  }

  tell(replica: Replica, worldMs: number): void {
    this.toldDateMs = startDateMs + Math.floor(worldMs + this.#startMs + this.#dateSetMs);
    replica.handle({ type: 'clock', nowMs: this.at(worldMs), dateMs: this.toldDateMs });
  }
}

/** The one clock of a cluster of threads, read by the code that ships. */
export class SharedClock implements NodeClock {
  toldDateMs = startDateMs;
  readonly #clock: ClusterClock;
  readonly #reader: ClockReader;

  /** `worldMs` returns the time of the world, which the speed of the clock does not change. */
  constructor(clock: ClusterClock, worldMs: () => number) {
    this.#clock = clock;
    this.#reader = new ClockReader(clock, () => {
      this.toldDateMs = startDateMs + Math.floor(worldMs());
      return this.toldDateMs;
    });
  }

  get hasNews(): boolean {
    return this.#reader.hasNews;
  }

  countChange(): void {
    this.#clock.countChange();
  }

  at(): number {
    return this.#clock.nowMs;
  }

  worldMsUntil(clockMs: number): number {
    const leftMs = clockMs - this.#clock.nowMs;
    return this.#clock.isStopped ? Number.POSITIVE_INFINITY : leftMs / this.#clock.speed;
  }

  tell(replica: Replica): void {
    this.#reader.update(replica);
  }
}
