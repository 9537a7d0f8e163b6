/** Replays a cluster simulation in short time slices, so that the browser tab stays responsive. */

import type { World, WorldReplay } from '../../../../engines/world/index.js';

const sliceMs = 30;

export class SlicedReplay {
  /** The simulated time that the replay has reached. */
  reachedMs = 0;
  readonly #work: WorldReplay;
  #world: World | null = null;

  constructor(
    work: WorldReplay,
    readonly untilMs: number,
  ) {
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
