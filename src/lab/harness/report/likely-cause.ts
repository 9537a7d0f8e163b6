/** Finds the first step of a failed run that broke a rule of Figure 2. Only harm fails a node: this merely explains it. */

import type { Harm, LikelyCause, StepRecord } from '../judge/harm.js';
import { electionRules } from './rules/election-rules.js';
import { followerRules } from './rules/follower-rules.js';
import { leaderRules } from './rules/leader-rules.js';
import { RunMemory } from './rules/run-memory.js';
import { serverRules } from './rules/server-rules.js';

const paperRules = [...serverRules, ...electionRules, ...followerRules, ...leaderRules];

/** `records` must come from a run in this thread, because a reply is known by its identity. */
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
    // A crash has its own message, but may follow from an earlier mistake.
    if (turn.fault) return null;
    memory.hear(turn);
    for (const { check, rule, section } of rules) {
      const deed = check(turn, memory);
      const node = turn.input.dest;
      if (deed) return { step, node, text: `${node} ${deed}.`, rule, section };
    }
    memory.keep(turn);
  }
  return null;
}
