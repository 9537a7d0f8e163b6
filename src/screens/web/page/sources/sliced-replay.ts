/** Replays a cluster simulation in short time slices, so that the browser tab stays responsive. */

import type { World, WorldReplay } from '../../../../engines/world/index.ts';

const sliceMs = 30;

export class SlicedReplay {
  readonly untilMs: number;
  /** The simulated time that the replay has reached. */
  reachedMs = 0;
  readonly #work: WorldReplay;
  #world: World | null = null;

  constructor(work: WorldReplay, untilMs: number) {
    this.untilMs = untilMs;
    this.#work = work;
  }

  /**
   * Replays for one time slice. Returns the simulation once it is complete, and null until then.
   * @throws {LetoError} if a replayed action fails
   */
  proceed(): World | null {
    const endMs = performance.now() + sliceMs;
    while (!this.#world && performance.now() < endMs) {
      const step = this.#work.next();
      if (step.done) this.#world = step.value;
      else this.reachedMs = step.value;
    }
    return this.#world;
  }
}
