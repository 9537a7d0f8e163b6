/**
 * Meters a script's work (in steps) and memory, so that it hits a limit at the same point on every node. The counts
 * never depend on a clock, the machine, V8's limits or earlier scripts.
 */

import { valueBytesMax } from '../base/index.js';

/** The resource limits for one run of a script. */
export interface ScriptLimits {
  /** The CPU budget. One step is about 10 ns of work: an instruction, or part of a library function. */
  readonly steps: number;
  /** The limit on reachable memory. */
  readonly bytes: number;
  /**
   * Enables surcharges: charges for work and memory that the original cost model (rule set 1) missed. Ordinary scripts
   * incur almost none. Without them, that usage is capped only where it would hit a V8 limit.
   */
  readonly isStrict?: boolean;
}

/** The default limits, also used for compiling. Changing them, or any cost, changes how existing logs replay. */
export const defaultLimits: ScriptLimits = { steps: 10_000_000, bytes: 64 * 1024 * 1024 };

/** The maximum nesting depth of native calls and metamethods, as in Lua 5.1. */
export const nativeDepthMax = 200;

/** The step cost of unwinding one level of JS recursion when an error is thrown. */
export const unwindingSteps = 30;

/** How many bytes are copied in about the time of one step. */
const bytesPerStep = 64;

/** Allocations of this size or more need fresh pages from the OS, which doubles their cost. */
const largeBytesMin = 256 * 1024;

/** Slightly below V8's maximum string length, leaving room to embed the string in an error message. */
const hostStringBytesMax = 511 * 1024 * 1024;

/**
 * In strict mode, a script's total allocation is capped at this multiple of its memory limit. This bounds memory that
 * the reachability scan cannot see, such as the arguments of native calls in progress.
 */
export const turnoverMax = 16;

/** Aborts a script that exceeded a limit. `pcall` cannot catch it. */
export class ScriptLimitError {
  constructor(readonly message: string) {}
}

export class Meter {
  stepsLeft = 0;
  /** Returns an estimate of the memory that the run can still reach. */
  countLiveBytes: () => number = () => Number.POSITIVE_INFINITY;
  isStrict = false;
  #usedBytes = 0;
  /** The total bytes allocated by this run, including garbage. */
  #allocatedBytes = 0;
  /** The value of `#allocatedBytes` on entry to `keeping()`; null outside that call. */
  #keptSince: number | null = null;
  #limits = defaultLimits;
  #nextId = 1;
  #firstId = 1;

  begin(limits: ScriptLimits): void {
    this.#limits = limits;
    this.stepsLeft = limits.steps;
    this.isStrict = limits.isStrict ?? false;
    this.#usedBytes = 0;
    this.#allocatedBytes = 0;
    this.#keptSince = null;
    this.#nextId = this.#firstId;
  }

  /** The steps used by the current or most recent run. */
  get spentSteps(): number {
    return this.#limits.steps - Math.max(0, this.stepsLeft);
  }

  /** Call once the libraries are built, so that every run starts numbering its objects from the same id. */
  fixIds(): void {
    this.#firstId = this.#nextId;
  }

  /** Allocates an object id, which replaces the address in `tostring` and in table key hashing. */
  takeId(): number {
    const id = this.#nextId;
    this.#nextId += 1;
    return id;
  }

  spendSteps(steps: number): void {
    this.stepsLeft -= steps;
    // The comparison is negated so that a NaN cost fails instead of disabling the limit.
    if (!(this.stepsLeft >= 0)) this.failSteps();
  }

  /** Charges for an allocation: its bytes, and the steps needed to fill them. */
  spendBytes(bytes: number): void {
    if (this.#usedBytes + bytes > this.#limits.bytes) this.#makeRoom(bytes);
    this.#usedBytes += bytes;
    this.#allocatedBytes += bytes;
    if (bytes >= bytesPerStep) this.spendSteps(Math.floor(bytes / bytesPerStep));
    if (bytes >= largeBytesMin) this.surcharge(Math.floor(bytes / bytesPerStep));
  }

  /** Charges steps in strict mode only; see `ScriptLimits.isStrict`. */
  surcharge(steps: number): void {
    if (this.isStrict) this.spendSteps(steps);
  }

  /** Charges memory in strict mode only; see `ScriptLimits.isStrict`. */
  surchargeBytes(bytes: number): void {
    if (this.isStrict) this.spendBytes(bytes);
  }

  /** Calls `build`, which must not run Lua code. In strict mode its allocations count as live until it returns. */
  keeping<T>(build: () => T): T {
    if (this.isStrict) this.#keptSince = this.#allocatedBytes;
    try {
      return build();
    } finally {
      this.#keptSince = null;
    }
  }

  /** Enforces the maximum string length. Call it before building a string that is otherwise unbounded. */
  checkLength(bytes: number): void {
    if (bytes > (this.isStrict ? valueBytesMax : hostStringBytesMax)) this.#failBytes();
  }

  /** In strict mode, aborts the script at a limit that real Lua lacks, so that `pcall` cannot hide it. */
  endIfStrict(reason: string): void {
    if (this.isStrict) throw new ScriptLimitError(`the script was ended at a limit: ${reason}`);
  }

  failSteps(): never {
    this.stepsLeft = -1;
    throw new ScriptLimitError(
      `the script was ended after ${this.#limits.steps} steps; let it do less at once`,
    );
  }

  /**
   * Stops counting garbage, then checks that `bytes` more will fit. The running total includes garbage, and the
   * reachability scan counts a string once per reference. Both overestimate, so the smaller is used.
   */
  #makeRoom(bytes: number): void {
    const keptBytes = this.#allocatedBytes - (this.#keptSince ?? this.#allocatedBytes);
    this.#usedBytes = Math.min(this.#usedBytes, keptBytes + this.countLiveBytes());
    if (this.#usedBytes + bytes > this.#limits.bytes) this.#failBytes();
    const allocatedBytesMax = turnoverMax * this.#limits.bytes;
    if (!this.isStrict || this.#allocatedBytes + bytes <= allocatedBytesMax) return;
    throw new ScriptLimitError(
      `the script was ended after it allocated ${allocatedBytesMax} bytes; let it do less at once`,
    );
  }

  #failBytes(): never {
    throw new ScriptLimitError(
      `the script was ended since it used more than ${this.#limits.bytes} bytes of memory`,
    );
  }
}
