/** Replays a challenge attempt with the removed rule restored, and finds the first step whose outcome differs. */

import { joinNames } from '../../../core/base/index.ts';
import type { LabNodeState } from '../cluster/state.ts';
import type { LabStep } from '../cluster/steps.ts';
import { labCommandText } from '../judge/entries.ts';
import { PaperRaft } from '../paper/paper-raft.ts';
import { type ChallengeAttempt, playChallenge } from './attempt.ts';
import type { Challenge } from './challenges.ts';

interface RestoredAttempt extends ChallengeAttempt {
  /** The first outcome that restoring the Raft rule changes, with its index in `records`. Null if there is none. */
  readonly difference: { readonly step: number; readonly text: string } | null;
}

/**
 * The node properties compared between a run that omits a Raft rule and one that obeys it, most informative first.
 * Timers are left out, because randomized ones always differ.
 */
const aspects: readonly ((node: LabNodeState) => string)[] = [
  ({ role }) => (role === 'leader' ? 'is leader' : 'is not leader'),
  ({ isRunning, role }) => (isRunning ? `is ${role}` : 'is dead'),
  ({ log }) =>
    log.length === 0
      ? 'has an empty log'
      : `has ${joinNames(log.map(({ command }) => labCommandText(command)))} in its log`,
  ({ commitIndex }) => `has commitIndex ${commitIndex}`,
  ({ currentTerm }) => `is in term ${currentTerm}`,
  ({ votedFor }) => (votedFor === null ? 'knows of no vote' : `has voted for ${votedFor}`),
  ({ matchIndex }) =>
    `has matchIndex ${joinNames(Object.entries(matchIndex).map(([id, index]) => `${index} for ${id}`))}`,
];

export function playRestored(challenge: Challenge, steps: readonly LabStep[]): RestoredAttempt {
  const broken = playChallenge(challenge, steps);
  const restored = playChallenge(challenge, steps, PaperRaft);
  for (const [step, { after }] of restored.records.entries()) {
    const without = broken.records[step]?.after.nodes ?? [];
    const text = step > restored.start ? differenceOf(after.nodes, without) : null;
    if (text !== null) return { ...restored, difference: { step, text } };
  }
  return { ...restored, difference: null };
}

function differenceOf(
  withRule: readonly LabNodeState[],
  without: readonly LabNodeState[],
): string | null {
  for (const aspect of aspects) {
    for (const [at, node] of withRule.entries()) {
      const [is, was] = [aspect(node), aspect(without[at] ?? node)];
      if (is !== was) return `With the rule, ${node.id} ${is}. Without it, ${node.id} ${was}.`;
    }
  }
  return null;
}
