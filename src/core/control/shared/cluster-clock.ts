/**
 * The cluster's virtual clock, in memory shared by all its threads. It runs at a multiple of real time, is monotonic,
 * and stops at speed 0. A change takes effect on all nodes at the same instant, so none can act on a stale speed. Only
 * the supervisor's thread may set the speed or the time; any thread may call `countChange`. A standalone `leto` process
 * has a private clock, which always runs at speed 1.
 *
 * If a change of speed were sent to each node as a message, a paused leader would learn of the change late. It could
 * then believe that its lease was still valid, and serve stale reads. Raft's timers, request timeouts and link delays
 * follow this clock, while sockets and disks follow real time.
 *
 * The clock also stands still during a hang, in which no node runs. Otherwise the nodes would wake to find all their
 * timers expired, and hold an election. It counts that time separately, because keys go on expiring.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.ts';
import { SharedNumbers } from './shared-numbers.ts';

/** The shared memory that holds a ClusterClock's state. Post it to another thread to read the same clock there. */
export type ClockMemory = SharedMemory;

/** The number of fields in `ClockState`. */
const numberCount = 7;
const numberBytes = SharedNumbers.bytesOf(numberCount);

interface ClockState {
  /** When the clock was created, in real ms. */
  readonly id: number;
  readonly speed: number;
  /** When the speed last changed, in real ms. */
  readonly realMs: number;
  /** The virtual time when the speed last changed. */
  readonly virtualMs: number;
  /** How much virtual time had been spent in hangs when the speed last changed. */
  readonly hungMs: number;
  readonly isHung: boolean;
  readonly changes: number;
}

/** A virtual clock that starts at 0 ms and runs at `speed` times real time, so that a cluster can be slowed down. */
export class ClusterClock {
  readonly memory: ClockMemory;
  readonly #shared: SharedNumbers;
  readonly #numbers = new Float64Array(numberCount);
  /** Counts node pauses and forced election timeouts, which invalidate read leases without altering the clock. */
  readonly #disturbances: Int32Array;
  readonly #realNowMs: () => number;
  /** A cached copy of the shared state, with the version at which it was read. */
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
    const realMs = realNowMs();
    clock.#change(() => ({ id: realMs, speed, realMs, virtualMs: 0, hungMs: 0, isHung: false }));
    return clock;
  }

  /** Tells this clock from any other, such as that of an earlier run on the same data. */
  get id(): number {
    return this.#read().id;
  }

  /** The virtual time. Clamped to be monotonic, because the threads' real clocks differ by a few microseconds. */
  get nowMs(): number {
    const nowMs = virtualMsOf(this.#read(), this.#realNowMs());
    this.#latestMs = Math.max(this.#latestMs, nowMs);
    return this.#latestMs;
  }

  /** The virtual time that `nowMs` has skipped in hangs, including one that has not ended. */
  get hungMs(): number {
    const state = this.#read();
    return state.isHung ? stateAt(state, this.#realNowMs()).hungMs : state.hungMs;
  }

  get isHung(): boolean {
    return this.#read().isHung;
  }

  get isStopped(): boolean {
    return this.speed === 0;
  }

  get speed(): number {
    return this.#read().speed;
  }

  /**
   * How often timing has been disturbed: by a speed change, a clock jump, a node's pause or a forced timeout. Each
   * disturbance invalidates the nodes' read leases (dissertation 6.4.1).
   */
  get changeCount(): number {
    return this.#read().changes + Atomics.load(this.#disturbances, 0);
  }

  /** Changes the speed from now on; the time so far does not change. */
  setSpeed(speed: number): void {
    this.#change((state) => ({ ...stateAt(state, this.#realNowMs()), speed }));
  }

  /** Begins or ends a hang. Nodes may run for a moment at either end of one, as when the process is suspended. */
  setHung(isHung: boolean): void {
    if (isHung !== this.#read().isHung)
      this.#change((state) => ({ ...stateAt(state, this.#realNowMs()), isHung }));
  }

  /** Moves a stopped clock to exactly `ms`, so that rounding cannot miss a timer due then. */
  advanceTo(ms: number): void {
    this.#change((state) => ({ ...state, virtualMs: Math.max(ms, state.virtualMs) }));
  }

  /** Records a node pause or a forced election timeout, so that nodes drop their read leases. Time is unaffected. */
  countChange(): void {
    Atomics.add(this.#disturbances, 0, 1);
  }

  #change(next: (state: ClockState) => Omit<ClockState, 'changes'>): void {
    const state = this.#read();
    const { id, speed, realMs, virtualMs, hungMs, isHung } = next(state);
    this.#shared.write([speed, realMs, virtualMs, hungMs, Number(isHung), state.changes + 1, id]);
  }

  /** Returns the state, cached by version: it rarely changes, but is read several times per event loop turn. */
  #read(): ClockState {
    while (this.#known?.version !== this.#shared.version) {
      const version = this.#shared.read(this.#numbers);
      const [speed = 0, realMs = 0, virtualMs = 0, hungMs = 0, hung = 0, changes = 0, id = 0] =
        this.#numbers;
      const state = { id, speed, realMs, virtualMs, hungMs, isHung: hung === 1, changes };
      if (version !== null) this.#known = { version, state };
    }
    return this.#known.state;
  }
}

function virtualMsOf(state: ClockState, realNowMs: number): number {
  return state.virtualMs + (state.isHung ? 0 : elapsedMs(state, realNowMs));
}

/** Returns the same clock, described from `realMs` on. */
function stateAt(state: ClockState, realMs: number): ClockState {
  const hungMs = state.hungMs + (state.isHung ? elapsedMs(state, realMs) : 0);
  return { ...state, realMs, virtualMs: virtualMsOf(state, realMs), hungMs };
}

function elapsedMs({ speed, realMs }: ClockState, realNowMs: number): number {
  return Math.max(0, realNowMs - realMs) * speed;
}
