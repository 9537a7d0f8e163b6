/** Finds where the nodes of a run departed from Figure 2 of the Raft paper, and which departure explains a harm. */

import type { LabTurn } from '../cluster/state.ts';
import type { Harm, LikelyCause, StepRecord } from '../judge/harm.ts';
import { stderrOfStep } from './failure-lines.ts';
import { crashRules } from './rules/crash-rules.ts';
import { electionRules } from './rules/election-rules.ts';
import { followerRules } from './rules/follower-rules.ts';
import { harmLinks } from './rules/harm-links.ts';
import { leaderRules } from './rules/leader-rules.ts';
import { renamingIn } from './rules/renamed-messages.ts';
import { resendRules } from './rules/resend-rules.ts';
import type { PaperRule } from './rules/rule.ts';
import { RunMemory } from './rules/run-memory.ts';
import { earlierTermRule, serverRules } from './rules/server-rules.ts';
import { snapshotRules } from './rules/snapshot-rules.ts';
import { stateMachineRules } from './rules/state-machine-rules.ts';
import { timeoutRules } from './rules/timeout-rules.ts';
import { lastWrongValueIn } from './rules/wrong-value.ts';

const roleRules = [
  ...electionRules,
  ...timeoutRules,
  ...followerRules,
  ...leaderRules,
  ...resendRules,
];
const paperRules = [
  ...snapshotRules,
  ...serverRules,
  ...roleRules,
  ...stateMachineRules,
  earlierTermRule,
];
const firmRules = paperRules.filter(({ needsHarm }) => !needsHarm);

export function causeOf(
  turn: LabTurn,
  step: number,
  paperRule: Pick<PaperRule, 'rule'>,
  violation: string,
): LikelyCause {
  const [rule = '', section = ''] = paperRule.rule.split(' §');
  // The stderr of a program that failed is shown with its step, and is too long to repeat.
  const [node, stderr] = [turn.input.dest, turn.fault ? [] : stderrOfStep({ turns: [turn] })];
  return { step, node, text: `${node} ${violation}.`, rule, section, stderr };
}

/** Returns the first relevant rule that each turn breaks. Later rules mostly describe the same mistake again. */
function* departures(
  records: readonly StepRecord[],
  memory: RunMemory,
  rules: readonly PaperRule[],
  isRelevant: (rule: PaperRule, turn: LabTurn) => boolean = () => true,
): Generator<LikelyCause, void> {
  for (const [step, { turns }] of records.entries()) {
    for (const turn of turns) {
      memory.record(turn);
      for (const rule of turn.fault ? crashRules : rules) {
        const violation = rule.check(turn, memory);
        if (!violation || !isRelevant(rule, turn)) continue;
        yield causeOf(turn, step, rule, violation);
        break;
      }
    }
  }
}

function hasRenamedMessages(memory: RunMemory): boolean {
  return memory.turns.some((turn) => renamingIn(turn, memory));
}

/** Returns all departures in order. Pass the original `records`: messages are matched by object identity. */
export function departuresOf(records: readonly StepRecord[]): LikelyCause[] {
  return [...departures(records, new RunMemory(records), firmRules)];
}

/** Returns the first departure that is linked to the harm. It too needs the original `records`. */
export function likelyCause(records: readonly StepRecord[], harm: Harm): LikelyCause | null {
  const untilHarm = records.slice(0, harm.step + 1);
  const memory = new RunMemory(untilHarm, lastWrongValueIn(untilHarm));
  if (hasRenamedMessages(memory)) return null;
  const links = harmLinks(untilHarm, harm);
  const isLinked = ({ leadsTo }: PaperRule, turn: LabTurn) => leadsTo.some((to) => links[to](turn));
  const [first = null] = departures(untilHarm, memory, paperRules, isLinked);
  return first;
}
