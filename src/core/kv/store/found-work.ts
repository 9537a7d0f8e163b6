/**
 * Counts work that no estimate can foresee, such as the comparisons of a pattern or the weights that SORT looks up. It is
 * charged while the command runs, so a command may use it only before its first change.
 */

import { refuseAtLimit } from '../replies/refusal.js';
import type { Store } from './store.js';

/** How many steps of a script take as long as a quick visit, one that only reads. */
export const stepsPerVisit = 16;

export function tooManyVisits(visitsMax: number): string {
  return `ERR the command looks at more than ${visitsMax} elements; take them in parts`;
}

export class FoundWork {
  /** Infinity under a rule set that does not count such work. */
  readonly visitsMax: number;
  readonly #store: Store;
  #steps = 0;

  constructor(store: Store) {
    const { countsSizes, visitsMax } = store.owner.rules;
    this.visitsMax = countsSizes ? visitsMax : Number.POSITIVE_INFINITY;
    this.#store = store;
  }

  /**
   * Charges visits to the running command, and refuses it when they become too many. Nodes keep their keys in different
   * orders, so only whole steps are added, and a refused command is charged exactly the limit.
   */
  spend(visits: number, error?: string): void {
    if (this.visitsMax === Number.POSITIVE_INFINITY) return;
    const steps = Math.floor(stepsPerVisit * visits);
    const stepsLeft = stepsPerVisit * this.visitsMax - this.#steps;
    this.#steps += steps;
    this.#store.scripts.spentSteps += Math.min(steps, stepsLeft);
    if (steps > stepsLeft) refuseAtLimit(error ?? tooManyVisits(this.visitsMax));
  }
}
