/**
 * Counts what a script does, so that it ends after the same step on every node, whatever the machine and
 * whatever ran before. No clock and no limit of the host takes part.
 */

/** What one run may use. */
export interface ScriptLimits {
  /** One step takes some ten nanoseconds: an instruction, or a part of a library function. */
  readonly steps: number;
  /** The memory of the values that the run can still reach. */
  readonly bytes: number;
}

/** The limits of a run that is given no others, and of compiling. Stored logs rely on them, and on all counts. */
export const defaultLimits: ScriptLimits = { steps: 10_000_000, bytes: 64 * 1024 * 1024 };

/** How many native functions and metamethods may call one another, as in Lua 5.1. */
export const nativeDepthMax = 200;

/** How many bytes are copied in about the time of one step. */
const bytesPerStep = 64;

/** Ends a run for good: a script cannot catch it. */
export class ScriptLimitError {
  constructor(readonly message: string) {}
}

export class Meter {
  stepsLeft = 0;
  /** Returns an estimate of the memory that the run can still reach. */
  countLiveBytes: () => number = () => Number.POSITIVE_INFINITY;
  #usedBytes = 0;
  #limits = defaultLimits;
  #nextId = 1;
  #firstId = 1;

  begin(limits: ScriptLimits): void {
    this.#limits = limits;
    this.stepsLeft = limits.steps;
    this.#usedBytes = 0;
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
    if (this.stepsLeft < 0) this.failSteps();
  }

  /** Counts new memory, and the steps that it takes to fill it. */
  spendBytes(bytes: number): void {
    if (this.#usedBytes + bytes > this.#limits.bytes) this.#makeRoom(bytes);
    this.#usedBytes += bytes;
    if (bytes >= bytesPerStep) this.spendSteps(Math.floor(bytes / bytesPerStep));
  }

  failSteps(): never {
    throw new ScriptLimitError(
      `the script was ended after ${this.#limits.steps} steps; let it do less at once`,
    );
  }

  /**
   * Forgets what the run cannot reach any more. Both counts are at least what is in use: one has all that was
   * made, the other a string as often as there are references to it. So the smaller one counts.
   */
  #makeRoom(bytes: number): void {
    this.#usedBytes = Math.min(this.#usedBytes, this.countLiveBytes());
    if (this.#usedBytes + bytes <= this.#limits.bytes) return;
    throw new ScriptLimitError(
      `the script was ended since it used more than ${this.#limits.bytes} bytes of memory`,
    );
  }
}
