/**
 * Meters work that cannot be estimated in advance, such as glob matching or SORT's weight lookups. Exceeding the limit
 * aborts the command midway, so a command may charge work only before its first write.
 */

import { refuseAtLimit } from '../replies/refusal.ts';
import type { Store } from './store.ts';

/** What a script is charged against its step limit for each element that a command reads (one "visit"). */
export const stepsPerVisit = 16;

export function tooManyVisits(visitsMax: number): string {
  return `ERR the command looks at more than ${visitsMax} elements; take them in parts`;
}

export class WorkMeter {
  /** How many elements the command may process. Infinity if the cluster's current rules do not meter this work. */
  readonly visitsMax: number;
  readonly #store: Store;
  #steps = 0;

  constructor(store: Store) {
    const { countsSizes, visitsMax } = store.owner.rules;
    this.visitsMax = countsSizes ? visitsMax : Number.POSITIVE_INFINITY;
    this.#store = store;
  }

  /**
   * Charges the command for processing `visits` elements, and aborts it above the limit. Nodes iterate keys in
   * different orders but must reach the same total, so each charge is rounded to an integer, and an aborted command is
   * charged exactly the limit.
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
