/** How many commands a second a node gets, between two moments at which somebody asks. */

/** The shortest interval over which the command rate is measured. Earlier reads return the previous rate. */
const intervalMsMin = 100;

export class CommandRate {
  #count = 0;
  #atMs = 0;
  #perSecond = 0;

  /** Returns commands per second since the last measurement, given the total command count and the uptime. */
  read(count: number, nowMs: number): number {
    const passedMs = nowMs - this.#atMs;
    if (passedMs < intervalMsMin) return this.#perSecond;
    this.#perSecond = Math.round(((count - this.#count) * 1000) / passedMs);
    this.#count = count;
    this.#atMs = nowMs;
    return this.#perSecond;
  }
}
