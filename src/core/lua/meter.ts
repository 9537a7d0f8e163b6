/**
 * Meters a script's work (in steps) and memory, so that it hits a limit at the same point on every node. The counts
 * never depend on a clock, the machine, V8's limits or earlier scripts.
 */

import { valueBytesMax } from '../base/index.ts';

/** The resource limits for one run of a script. */
export interface ScriptLimits {
  /** The CPU budget. One step is about 10 ns of work: an instruction, or part of a library function. */
  readonly steps: number;
  /** The limit on reachable memory. */
  readonly bytes: number;
  /**
   * Also charges scripts for work and memory that the first version of the limits overlooked (rule set 1 in
   * rule-sets.ts). Ordinary scripts pay almost nothing more. When off, such usage may grow almost to V8's own limits.
   */
  readonly isStrict?: boolean;
}

/** The default limits, also used for compiling. Changing them, or any cost, changes how existing logs replay. */
export const defaultLimits: ScriptLimits = { steps: 10_000_000, bytes: 64 * 1024 * 1024 };

/** The maximum nesting depth of native calls and metamethods, as in Lua 5.1. */
export const nativeDepthMax = 200;

/** The CPU budget that a script is charged for each level of JS recursion that a thrown error unwinds. */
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
  readonly message: string;

  constructor(message: string) {
    this.message = message;
  }
}

export class Meter {
  stepsLeft = 0;
  /** Returns an estimate of the memory that the running script can still reach. */
  countLiveBytes: () => number = () => Number.POSITIVE_INFINITY;
  isStrict = false;
  #usedBytes = 0;
  /** The total bytes allocated by the running script, including garbage. */
  #allocatedBytes = 0;
  /** Inside `keeping()`, the value of `#allocatedBytes` on entry. Anything allocated since counts as live memory. */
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

  /** Reserves the object ids issued so far, so that scripts never reuse them. Call after creating the libraries. */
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

  /** Charges the script for CPU work that is metered only under `ScriptLimits.isStrict`. */
  surcharge(steps: number): void {
    if (this.isStrict) this.spendSteps(steps);
  }

  /** Charges the script for memory that is metered only under `ScriptLimits.isStrict`. */
  surchargeBytes(bytes: number): void {
    if (this.isStrict) this.spendBytes(bytes);
  }

  /**
   * Calls `build`, which creates a value for the script and must not run Lua code. With `ScriptLimits.isStrict`, what
   * it allocates counts toward the memory limit until it returns, instead of passing for unreachable garbage.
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

  /**
   * Call when a script hits a limit of this interpreter that real Lua lacks, such as on the complexity of a pattern. If
   * `isStrict` is set, aborts the script with an error that `pcall` cannot catch and hide.
   */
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
   * Recounts the script's memory without garbage, and aborts the script unless `bytes` more will fit. It uses the
   * smaller of two overestimates: the running total, which includes garbage, and a scan of reachable values, which
   * counts a string once per reference.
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
