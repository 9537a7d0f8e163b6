/** Searches for a challenge's solution from the player's position, in short slices that keep the page responsive. */

import type { LabTask } from '../cluster/protocol.ts';
import type { LabStep } from '../cluster/steps.ts';
import type { Harm } from '../judge/harm.ts';
import { raftWithout } from '../paper/broken-rules.ts';
import { nodesOfClass } from '../paper/plumbing.ts';
import { searchOn } from '../search/random-run.ts';
import { shrinkTrace } from '../search/shrinker.ts';
import { challengeTrace, isGoalOf } from './attempt.ts';
import type { Challenge } from './challenges.ts';
import { challengeStepsMax } from './step-text.ts';

/**
 * The search budget, in inputs (messages, timeouts, requests) fed to nodes: `onward` from the player's position, and
 * `anew` from the start of the challenge. Attempts vary in length, so counting them would not bound the time.
 */
const inputsMax = { onward: 300_000, anew: 1_000_000 } as const;
/**
 * The budget for finding a shorter solution after the first one, counted in inputs fed to nodes. Merely deleting
 * needless steps from the first solution would leave its detours in place.
 */
const inputsForShorter = 25_000;
const inputsPerSlice = 200;

export interface FoundSolution {
  /** The steps that solve the challenge, excluding its scripted setup steps. */
  readonly steps: readonly LabStep[];
  /** How many of the first `steps` were made by the player. */
  readonly keptSteps: number;
}

export class SolutionSearch {
  tries = 0;
  hasStartedOver = false;
  #inputs = 0;
  readonly #challenge: Challenge;
  readonly #run: ReturnType<typeof nodesOfClass>;
  readonly #task: LabTask<FoundSolution | null>;
  #next: ReturnType<LabTask<FoundSolution | null>['next']>;

  constructor(challenge: Challenge, steps: readonly LabStep[]) {
    this.#challenge = challenge;
    this.#run = nodesOfClass(raftWithout[challenge.name]);
    this.#task = this.#search(steps);
    this.#next = this.#task.next();
  }

  /** Continues the search briefly. Returns the solution, `searching` if unfinished, or null after giving up. */
  proceed(): FoundSolution | 'searching' | null {
    this.#run(this.#slice());
    return this.#next.done ? this.#next.value : 'searching';
  }

  *#slice(): LabTask<void> {
    for (let count = 0; count < inputsPerSlice && !this.#next.done; count += 1) {
      this.#inputs += 1;
      this.#next = this.#task.next(yield this.#next.value);
    }
  }

  *#search(steps: readonly LabStep[]): LabTask<FoundSolution | null> {
    if (steps.length > 0) {
      const onward = yield* this.#searchFrom(steps, inputsMax.onward);
      if (onward) return onward;
      this.hasStartedOver = true;
    }
    return yield* this.#searchFrom([], inputsMax.anew);
  }

  *#searchFrom(steps: readonly LabStep[], inputs: number): LabTask<FoundSolution | null> {
    const trace = challengeTrace(this.#challenge, steps);
    const isWanted = (harm: Harm) => isGoalOf(this.#challenge, harm);
    let untilInputs = this.#inputs + inputs;
    let best: readonly LabStep[] | null = null;
    while (this.#inputs < untilInputs) {
      this.tries += 1;
      const found = yield* searchOn(trace, isWanted, this.tries);
      if (!found) continue;
      const shrunk = yield* shrinkTrace(found, isWanted, trace.steps.length);
      const all = [...steps, ...shrunk.steps.slice(trace.steps.length)];
      if (!best || all.length < best.length) best = all;
      untilInputs = Math.min(untilInputs, this.#inputs + inputsForShorter);
    }
    return best && best.length <= challengeStepsMax
      ? { steps: best, keptSteps: steps.length }
      : null;
  }
}
