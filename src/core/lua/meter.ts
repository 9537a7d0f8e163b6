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
   * Turns on strict mode, which also charges for work and memory that the first version of the cost model (rule set 1)
   * missed. Ordinary scripts pay almost nothing more. When off, such usage is capped only short of V8's limits.
   */
  readonly isStrict?: boolean;
}

/** The default limits, also used for compiling. Changing them, or any cost, changes how existing logs replay. */
export const defaultLimits: ScriptLimits = { steps: 10_000_000, bytes: 64 * 1024 * 1024 };

/** The maximum nesting depth of native calls and metamethods, as in Lua 5.1. */
export const nativeDepthMax = 200;

/** The step cost of unwinding one level of JS recursion when an error is thrown. */
export const unwindingSteps = 30;

/** Copying this many bytes costs one step of a script's CPU budget. */
const bytesPerStep = 64;

/** Allocations of this size or more need fresh pages from the OS, which doubles their cost. */
const largeBytesMin = 256 * 1024;

/** Slightly below V8's maximum string length, leaving room to embed the string in an error message. */
const hostStringBytesMax = 511 * 1024 * 1024;

/**
 * With `ScriptLimits.isStrict`, a script's total allocation is capped at this multiple of its memory limit. This bounds
 * memory that a scan of reachable values misses, such as the arguments of native calls in progress.
 */
export const turnoverMax = 16;

/** Aborts a script that exceeded a limit. `pcall` cannot catch it. */
export class ScriptLimitError {
  constructor(readonly message: string) {}
}

export class Meter {
  stepsLeft = 0;
  /** Returns an estimate of the memory that the running script can still reach. */
  countLiveBytes: () => number = () => Number.POSITIVE_INFINITY;
  isStrict = false;
  #usedBytes = 0;
  /** The total bytes allocated by the running script, including garbage. */
  #allocatedBytes = 0;
  /** Bytes allocated since `#allocatedBytes` had this value never count as garbage. Null outside `keeping()`. */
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

  /** The steps of CPU budget used by the current or most recent script. */
  get spentSteps(): number {
    return this.#limits.steps - Math.max(0, this.stepsLeft);
  }

  /** Call once the Lua libraries are built, so that every script starts numbering its objects from the same id. */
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

  /** Charges the script's CPU budget, but only under the stricter cost model (`ScriptLimits.isStrict`). */
  surcharge(steps: number): void {
    if (this.isStrict) this.spendSteps(steps);
  }

  /** Charges for an allocation, but only under the stricter cost model (`ScriptLimits.isStrict`). */
  surchargeBytes(bytes: number): void {
    if (this.isStrict) this.spendBytes(bytes);
  }

  /**
   * Calls `build`, which must not run Lua code. With `ScriptLimits.isStrict`, its allocations count toward the memory
   * limit until it returns, although the script cannot reach them yet.
   */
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

  /** Call at a limit that real Lua lacks. If `isStrict` is set, aborts the script so that `pcall` cannot hide it. */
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
