/** How many commands a second a node gets, between two moments at which somebody asks. */

/** A shorter time says little, and the answer before it is given again. */
const intervalMsMin = 100;

export class CommandRate {
  #count = 0;
  #atMs = 0;
  #perSecond = 0;

  /** `count` is that of all commands, and `nowMs` the time since the node began. */
  read(count: number, nowMs: number): number {
    const passedMs = nowMs - this.#atMs;
    if (passedMs < intervalMsMin) return this.#perSecond;
    this.#perSecond = Math.round(((count - this.#count) * 1000) / passedMs);
    this.#count = count;
    this.#atMs = nowMs;
    return this.#perSecond;
  }
}
