/** Finds the first step of a failed run that broke a rule in the Raft paper's Figure 2. It never affects the grade. */

import type { Harm, LikelyCause, StepRecord } from '../judge/harm.js';
import { electionRules } from './rules/election-rules.js';
import { followerRules } from './rules/follower-rules.js';
import { leaderRules } from './rules/leader-rules.js';
import { RunMemory } from './rules/run-memory.js';
import { serverRules } from './rules/server-rules.js';

const paperRules = [...serverRules, ...electionRules, ...followerRules, ...leaderRules];

/**
 * Finds the first step of a test run that broke a Raft rule. Pass the original `records`, not a copy, because replies
 * are matched by object identity.
 */
export function likelyCause(records: readonly StepRecord[], harm: Harm): LikelyCause | null {
  const rules = paperRules.filter(
    ({ isForProgress }) => !isForProgress || harm.guarantee === 'progress',
  );
  const turns = records
    .slice(0, harm.step + 1)
    .flatMap((record, step) => record.turns.map((turn) => ({ turn, step })));
  const memory = new RunMemory(
    records[0]?.after.nodes.length ?? 0,
    turns.map(({ turn }) => turn),
  );
  for (const { turn, step } of turns) {
    // Stop where the student's program crashed: that is reported separately, and no later step can have caused it.
    if (turn.fault) return null;
    memory.recordInput(turn);
    for (const { check, rule, section } of rules) {
      const violation = check(turn, memory);
      const node = turn.input.dest;
      if (violation) return { step, node, text: `${node} ${violation}.`, rule, section };
    }
    memory.recordOutput(turn);
  }
  return null;
}
