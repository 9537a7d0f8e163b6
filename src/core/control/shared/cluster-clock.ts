/**
 * The one clock of a cluster, in memory that all its threads share: it runs at a multiple of real
 * time, never goes back, and stops at speed 0. A change holds for all nodes at the same instant, so
 * no node can act on an earlier speed. Only the supervisor's thread may change the speed and the time; every thread may
 * count a disturbance. Each `leto` process has a clock of its own, which always runs at speed 1.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.js';
import { SharedNumbers } from './shared-numbers.js';

/** The memory of a clock. It can be posted to other threads. */
export type ClockMemory = SharedMemory;

/** The speed, two times and the number of their changes. */
const numberCount = 4;
const numberBytes = SharedNumbers.bytesOf(numberCount);

interface ClockState {
  readonly speed: number;
  /** When the speed last changed, in real ms. */
  readonly realMs: number;
  /** The virtual time at that moment. */
  readonly virtualMs: number;
  readonly changes: number;
}

/** Counts virtual milliseconds from 0; `speed` is the number of them in a real millisecond. */
export class ClusterClock {
  readonly memory: ClockMemory;
  readonly #shared: SharedNumbers;
  readonly #numbers = new Float64Array(numberCount);
  /** Counts what disturbs time and leaves the numbers as they are. */
  readonly #disturbances: Int32Array;
  readonly #realNowMs: () => number;
  /** The numbers as they were last read, and their version. */
  #known: { readonly version: number; readonly state: ClockState } | null = null;
  #latestMs = 0;

  /** @param realNowMs A clock in ms that all threads share, and that never goes back. */
  constructor(memory: ClockMemory, realNowMs: () => number) {
    this.memory = memory;
    this.#shared = new SharedNumbers(memory, 0, numberCount);
    this.#disturbances = new Int32Array(memory, numberBytes, 1);
    this.#realNowMs = realNowMs;
  }

  /** Creates a clock in new memory. */
  static create(speed: number, realNowMs: () => number): ClusterClock {
    const memory = newSharedMemory(numberBytes + Int32Array.BYTES_PER_ELEMENT);
    const clock = new ClusterClock(memory, realNowMs);
    clock.#change(() => ({ speed, realMs: realNowMs(), virtualMs: 0 }));
    return clock;
  }

  /** It never falls, although threads see the same real time differently by some microseconds. */
  get nowMs(): number {
    const nowMs = virtualMsOf(this.#read(), this.#realNowMs());
    this.#latestMs = Math.max(this.#latestMs, nowMs);
    return this.#latestMs;
  }

  get isStopped(): boolean {
    return this.speed === 0;
  }

  get speed(): number {
    return this.#read().speed;
  }

  /**
   * How often the time of the cluster was disturbed: by another speed, a step, a pause or an
   * alignment. What a node concluded from its clock before the latest of these is void (6.4.1).
   */
  get changeCount(): number {
    return this.#read().changes + Atomics.load(this.#disturbances, 0);
  }

  /** Changes the speed from now on; the time so far does not change. */
  setSpeed(speed: number): void {
    this.#change((state) => {
      const realMs = this.#realNowMs();
      return { speed, realMs, virtualMs: virtualMsOf(state, realMs) };
    });
  }

  /** Moves a stopped clock to exactly `ms`, so that rounding cannot miss a timer due then. */
  advanceTo(ms: number): void {
    this.#change((state) => ({ ...state, virtualMs: Math.max(ms, state.virtualMs) }));
  }

  /** Counts a disturbance that leaves the clock as it is: a pause, or a timer that is forced. */
  countChange(): void {
    Atomics.add(this.#disturbances, 0, 1);
  }

  #change(next: (state: ClockState) => Omit<ClockState, 'changes'>): void {
    const state = this.#read();
    const { speed, realMs, virtualMs } = next(state);
    this.#shared.write([speed, realMs, virtualMs, state.changes + 1]);
  }

  /** The numbers change rarely, and a node asks for them several times in each turn. */
  #read(): ClockState {
    while (this.#known?.version !== this.#shared.version) {
      const version = this.#shared.read(this.#numbers);
      const [speed = 0, realMs = 0, virtualMs = 0, changes = 0] = this.#numbers;
      if (version !== null) this.#known = { version, state: { speed, realMs, virtualMs, changes } };
    }
    return this.#known.state;
  }
}

function virtualMsOf({ speed, realMs, virtualMs }: ClockState, realNowMs: number): number {
  return virtualMs + Math.max(0, realNowMs - realMs) * speed;
}
