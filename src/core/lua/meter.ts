/**
 * Counts what a script does, so that it ends after the same step on every node, whatever the machine and
 * whatever ran before. No clock and no limit of the host takes part.
 */

import { valueBytesMax } from '../base/index.js';

/** What one run may use. */
export interface ScriptLimits {
  /** One step takes about 10 ns: an instruction, or a part of a library function. */
  readonly steps: number;
  /** The memory of the values that the run can still reach. */
  readonly bytes: number;
  /**
   * True when surcharges count: the work and the memory that the first rule set overlooks. Ordinary scripts pay
   * almost none. Without them a run is limited only where it would reach a limit of the host.
   */
  readonly isStrict?: boolean;
}

/** The limits of a run that is given no others, and of compiling. Stored logs rely on them, and on all counts. */
export const defaultLimits: ScriptLimits = { steps: 10_000_000, bytes: 64 * 1024 * 1024 };

/** How many native functions and metamethods may call one another, as in Lua 5.1. */
export const nativeDepthMax = 200;

/** How long an error takes to leave one level of the host's recursion, in steps. */
export const unwindingSteps = 30;

/** How many bytes are copied in about the time of one step. */
const bytesPerStep = 64;

/** Larger values get new pages from the system, which doubles their time. */
const largeBytesMin = 256 * 1024;

/** Just below V8's longest string, which leaves room for a message around it. */
const hostStringBytesMax = 511 * 1024 * 1024;

/**
 * How many times its memory a strict run may allocate in all. This bounds what the host keeps and no walk over the
 * run's values finds, such as the arguments of native calls that wait.
 */
export const turnoverMax = 16;

/** Ends a run for good: a script cannot catch it. */
export class ScriptLimitError {
  constructor(readonly message: string) {}
}

export class Meter {
  stepsLeft = 0;
  /** Returns an estimate of the memory that the run can still reach. */
  countLiveBytes: () => number = () => Number.POSITIVE_INFINITY;
  isStrict = false;
  #usedBytes = 0;
  /** All that the run has allocated, garbage included. */
  #allocatedBytes = 0;
  /** What `#allocatedBytes` was when `keeping` began. Null outside of it. */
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

  /** The steps of the latest run. */
  get spentSteps(): number {
    return this.#limits.steps - Math.max(0, this.stepsLeft);
  }

  /** Must be called when the libraries exist, so that each run numbers its own objects alike. */
  fixIds(): void {
    this.#firstId = this.#nextId;
  }

  /** Returns the number of a new object, which `tostring` shows and which orders it as a key. */
  takeId(): number {
    const id = this.#nextId;
    this.#nextId += 1;
    return id;
  }

  spendSteps(steps: number): void {
    this.stepsLeft -= steps;
    // An estimate that is NaN must not lift the limit.
    if (!(this.stepsLeft >= 0)) this.failSteps();
  }

  /** Counts new memory, and the steps that it takes to fill it. */
  spendBytes(bytes: number): void {
    if (this.#usedBytes + bytes > this.#limits.bytes) this.#makeRoom(bytes);
    this.#usedBytes += bytes;
    this.#allocatedBytes += bytes;
    if (bytes >= bytesPerStep) this.spendSteps(Math.floor(bytes / bytesPerStep));
    if (bytes >= largeBytesMin) this.surcharge(Math.floor(bytes / bytesPerStep));
  }

  /** Spends steps in a strict run only. */
  surcharge(steps: number): void {
    if (this.isStrict) this.spendSteps(steps);
  }

  /** Spends memory in a strict run only. */
  surchargeBytes(bytes: number): void {
    if (this.isStrict) this.spendBytes(bytes);
  }

  /** Calls `build`, which runs no Lua, and counts all that it allocates as alive until it returns. */
  keeping<T>(build: () => T): T {
    if (this.isStrict) this.#keptSince = this.#allocatedBytes;
    try {
      return build();
    } finally {
      this.#keptSince = null;
    }
  }

  /** Must be called before a string is made whose length nothing else limits. */
  checkLength(bytes: number): void {
    if (bytes > (this.isStrict ? valueBytesMax : hostStringBytesMax)) this.#failBytes();
  }

  /** Ends a strict run at a limit that Lua does not have, so that no script takes it for an error of its own. */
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
   * Forgets what the run cannot reach any more. Both counts are at least what is in use: one has all that was
   * made, the other a string as often as there are references to it. So the smaller one counts.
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
