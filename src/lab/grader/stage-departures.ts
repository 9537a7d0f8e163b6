/** Collects the harmless departures from Figure 2 in the trials of one stage, with one example for each rule. */

import { type JudgedRun, type LabStage, type LikelyCause, warningLines } from '../harness/index.ts';
import type { LabDeparture } from './grade.ts';

export class StageDepartures {
  readonly #best = new Map<string, { departure: LabDeparture; inputs: number; trial: number }>();
  readonly #isStarter: boolean;
  readonly #heading: string | undefined;

  /** `heading` begins the report of each departure, in place of the word for a warning. */
  constructor(isStarter: boolean, heading?: string) {
    this.#isStarter = isStarter;
    this.#heading = heading;
  }

  /** Keeps the example with the fewest inputs. A tie goes to the earlier trial, whichever finished first. */
  add(run: JudgedRun, departures: readonly LikelyCause[], stage: LabStage, trial: number): void {
    for (const found of departures) {
      const inputs = run.records[found.step]?.turns.at(-1)?.number ?? 0;
      const best = this.#best.get(found.rule);
      if (best && (best.inputs - inputs || best.trial - trial) <= 0) continue;
      const trace = { ...run.trace, steps: run.trace.steps.slice(0, found.step) };
      const lines = warningLines(run.records, found, this.#isStarter, this.#heading);
      const departure = { stage, ...found, lines, trace };
      this.#best.set(found.rule, { departure, inputs, trial });
    }
  }

  /** Returns the departures from other rules than those in `known`, shortest first. */
  besides(known: readonly LabDeparture[]): LabDeparture[] {
    return [...this.#best.values()]
      .sort((a, b) => a.inputs - b.inputs || (a.departure.rule < b.departure.rule ? -1 : 1))
      .map(({ departure }) => departure)
      .filter(({ rule }) => !known.some((other) => other.rule === rule));
  }
}
