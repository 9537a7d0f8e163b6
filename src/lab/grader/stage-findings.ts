/** Collects what the harmless runs of one stage have shown, and decides whether that is enough for a pass. */

import {
  type JudgedRun,
  type LabStage,
  type LabTrace,
  type LikelyCause,
  obstacleIn,
  powersOfStage,
  StageReach,
} from '../harness/index.ts';
import { type LabFailureReport, reportOfDeparture, reportOfLines } from './grade.ts';
import { StageDepartures } from './stage-departures.ts';

export class StageFindings {
  readonly reach: StageReach;
  readonly departures: StageDepartures;
  readonly #obstacles: StageDepartures;
  readonly #stage: LabStage;

  constructor(stage: LabStage, isStarter: boolean) {
    this.reach = new StageReach(stage);
    this.departures = new StageDepartures(isStarter);
    this.#obstacles = new StageDepartures(isStarter, 'No pass');
    this.#stage = stage;
  }

  /** Whether more trials could still lead to a pass. */
  get needsMoreTrials(): boolean {
    return this.reach.unreached.length > 0 && this.#obstacles.besides([]).length === 0;
  }

  add(run: JudgedRun, departures: readonly LikelyCause[], trial: number): void {
    const obstacle = obstacleIn(run.records, powersOfStage(this.#stage).writes);
    this.#obstacles.add(run, obstacle ? [obstacle] : [], this.#stage, trial);
    // The rules of Figure 2 would misjudge a run with an obstacle.
    if (!obstacle) this.departures.add(run, departures, this.#stage, trial);
    this.reach.add(run);
  }

  /** Says why the trials have not tested the node. Returns null if they have. */
  refusal(start: LabTrace): LabFailureReport | null {
    const [obstacle] = this.#obstacles.besides([]);
    if (obstacle)
      return reportOfDeparture(obstacle, 'the lab passes no node that breaks this rule');
    return this.needsMoreTrials ? reportOfLines(this.reach.shortfallLines, start) : null;
  }
}
