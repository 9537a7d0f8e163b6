/** The clocks that nodes read. shared-time.ts changes the time of a whole cluster. */

import type { ClusterClock } from '../../../src/core/control/index.ts';
import type { ClockMark, Replica } from '../../../src/core/replica/index.ts';
import { ClockReader } from '../../../src/node/runtime/clock-reader.ts';

/** The date at the beginning of a simulation, in ms since 1970. */
export const startDateMs = Date.UTC(2026, 0, 1);

/** A node's monotonic clock, in milliseconds. Each restart gets a new one. */
export interface NodeClock {
  /** Returns the clock's reading at the simulator's current time, `worldMs`. */
  at(worldMs: number): number;
  /** Returns how much simulator time passes until the clock reads `clockMs`. */
  worldMsUntil(clockMs: number, worldMs: number): number;
  /** Tells the replica the current time before it handles a batch of inputs. */
  update(replica: Replica, worldMs: number): void;
  /** Returns how long ago an earlier run of the node stored `mark`. */
  msSince(mark: ClockMark, worldMs: number): number;
  /** The last date that was passed to the replica, in ms since 1970. */
  readonly lastDateMs: number;
  /** True when the shared clock was changed or a node was paused, and this node's replica has not been told yet. */
  readonly wasDisturbed: boolean;
  /** Records that the node's election timeout was forced, so that nodes that share this clock drop their read leases. */
  countChange(): void;
}

/**
 * The clock of a node on a separate machine. It starts at a random value, and runs slightly fast or slow. It keeps
 * running while the node is paused, so the node sees it jump afterwards. The node's wall clock is off by a
 * random amount, which a restart keeps.
 */
export class PrivateClock implements NodeClock {
  readonly wasDisturbed = false;
  lastDateMs = startDateMs;
  readonly #bornAtMs: number;
  #startMs: number;
  #dateErrorMs: number;
  readonly #rate: number;

  constructor(bornAtMs: number, startMs: number, rate: number, dateErrorMs: number) {
    this.#dateErrorMs = dateErrorMs;
    this.#bornAtMs = bornAtMs;
    this.#startMs = startMs;
    this.#rate = rate;
  }

  /** Does nothing, because a node on a separate machine cannot tell other nodes that its election timeout was forced. */
  countChange(): void {}

  /** Moves the monotonic clock forward. The date may stay the same, go back or move forward. */
  jump(byMs: number): void {
    this.#startMs += byMs;
    this.#dateErrorMs += ((Math.floor(byMs) % 4) - 1) * byMs;
  }

  at(worldMs: number): number {
    return this.#startMs + (worldMs - this.#bornAtMs) * this.#rate;
  }

  worldMsUntil(clockMs: number, worldMs: number): number {
    return (clockMs - this.at(worldMs)) / this.#rate;
  }

  msSince({ dateMs }: ClockMark, worldMs: number): number {
    return this.#dateAt(worldMs) - dateMs;
  }

  #dateAt(worldMs: number): number {
    return startDateMs + Math.floor(worldMs + this.#dateErrorMs);
  }

  update(replica: Replica, worldMs: number): void {
    this.lastDateMs = this.#dateAt(worldMs);
    replica.handle({ type: 'clock', nowMs: this.at(worldMs), dateMs: this.lastDateMs });
  }
}

/** The clock that all node threads of one process share. Simulated nodes read it with the real `ClockReader`. */
export class SharedClock implements NodeClock {
  lastDateMs = startDateMs;
  readonly #clock: ClusterClock;
  readonly #reader: ClockReader;

  /** `worldMs` returns the simulator's time, which does not depend on the speed of this clock. */
  constructor(clock: ClusterClock, worldMs: () => number) {
    this.#clock = clock;
    this.#reader = new ClockReader(clock, () => {
      this.lastDateMs = startDateMs + Math.floor(worldMs());
      return this.lastDateMs;
    });
  }

  get wasDisturbed(): boolean {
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

  msSince({ nowMs }: ClockMark): number {
    return this.#clock.nowMs - nowMs;
  }

  update(replica: Replica): void {
    this.#reader.update(replica);
  }
}
