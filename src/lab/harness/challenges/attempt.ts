/** Plays a player's steps after the opening of a challenge, and says whether they reach its goal. */

import type { LabStep, LabTrace } from '../cluster/steps.ts';
import type { Harm, StepRecord } from '../judge/harm.ts';
import { replayTrace } from '../judge/judged-run.ts';
import { raftWithout } from '../paper/broken-rules.ts';
import { type LabNodeClass, nodesOfClass } from '../paper/plumbing.ts';
import type { Challenge } from './challenges.ts';
import { stepsOfText } from './step-text.ts';

export interface ChallengeAttempt {
  /** All steps of the run, including the challenge's scripted opening. */
  readonly records: readonly StepRecord[];
  /** The index in `records` of the last scripted setup step. The player's nth step is at `start + n`. */
  readonly start: number;
  readonly harms: readonly Harm[];
  /** The first violation that meets the challenge's goal. */
  readonly win: Harm | null;
}

export function isGoalOf({ goal }: Challenge, harm: Harm): boolean {
  return goal === 'lost-write' ? harm.losesWrite : harm.guarantee === 'progress';
}

export function challengeTrace({ opening }: Challenge, steps: readonly LabStep[]): LabTrace {
  return { nodes: 3, seed: 1, steps: [...stepsOfText(opening), ...steps] };
}

export function playChallenge(
  challenge: Challenge,
  steps: readonly LabStep[],
  NodeClass: LabNodeClass = raftWithout[challenge.name],
): ChallengeAttempt {
  const trace = challengeTrace(challenge, steps);
  const { records, harms } = nodesOfClass(NodeClass)(replayTrace(trace));
  const win = harms.find((harm) => isGoalOf(challenge, harm)) ?? null;
  return { records, start: trace.steps.length - steps.length, harms, win };
}
