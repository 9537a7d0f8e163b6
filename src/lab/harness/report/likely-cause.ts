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
import type { PaperRule, Slip } from './rules/rule.ts';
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

interface Departure extends Slip {
  readonly rule: PaperRule;
}

export function causeOf(
  records: readonly StepRecord[],
  { turn, rule: paperRule, violation }: Slip & { readonly rule: Pick<PaperRule, 'rule'> },
): LikelyCause {
  const [rule = '', section = ''] = paperRule.rule.split(' §');
  const step = records.findIndex(({ turns }) => (turns.at(-1)?.number ?? 0) >= turn.number);
  const { dest: node, body } = turn.input;
  // The stderr of a program that failed is shown with its step, and is too long to repeat.
  const stderr = turn.fault ? [] : stderrOfStep({ turns: [turn] });
  return { step, node, handler: body.type, text: `${node} ${violation}.`, rule, section, stderr };
}

/** Checks the turns of a run in order, and keeps track of the nodes that a wrong message has misled. */
class RuleCheck {
  readonly #memory: RunMemory;
  readonly #rules: readonly PaperRule[];
  /** For each turn that sent a wrong message, the departure that made it wrong. */
  readonly #wrongSenders = new Map<LabTurn | undefined, Departure>();

  constructor(memory: RunMemory, rules: readonly PaperRule[]) {
    this.#memory = memory;
    this.#rules = rules;
  }

  /** Returns the departure that made this turn's input wrong, if there is one. */
  misleaderOf(turn: LabTurn): Departure | undefined {
    return this.#wrongSenders.get(this.#memory.senderOf(turn));
  }

  /** Returns the rules that the next turn breaks. Later ones mostly describe the same mistake again. */
  take(turn: LabTurn, mayMatter: (rule: PaperRule) => boolean = () => true): Departure[] {
    this.#memory.record(turn);
    const broken: Departure[] = [];
    for (const rule of turn.fault ? crashRules : this.#rules) {
      // Such a rule often looks through the whole run, which takes long for each turn of a stall.
      if (rule.needsHarm && !rule.misleads && !mayMatter(rule)) continue;
      const violation = rule.check(turn, this.#memory);
      if (violation) broken.push({ turn, rule, violation });
    }
    const own = broken.find(({ rule }) => rule.misleads);
    const misleader = this.misleaderOf(turn);
    // The reply to a wrong request may be wrong too, although it keeps every rule.
    const isRequest = !turn.input.body.type.endsWith('Reply');
    const root = own ? (misleader ?? own) : isRequest && misleader;
    if (root) this.#wrongSenders.set(turn, root);
    return broken;
  }
}

function hasRenamedMessages(memory: RunMemory): boolean {
  return memory.turns.some((turn) => renamingIn(turn, memory));
}

/**
 * Returns the first departure of each turn, except those on a wrong message. Pass the original `records`: messages are
 * matched by object identity.
 */
export function departuresOf(records: readonly StepRecord[]): LikelyCause[] {
  const memory = new RunMemory(records);
  const check = new RuleCheck(memory, firmRules);
  return memory.turns.flatMap((turn) => {
    const [first] = check.take(turn);
    return first && !check.misleaderOf(turn) ? causeOf(records, first) : [];
  });
}

/** A stall is explained by its later half, but the same mistake is easier to follow where it first appears. */
function firstLike(departure: Departure, earlier: readonly Departure[]): Departure {
  const isLike = ({ rule, turn }: Departure) =>
    rule === departure.rule && turn.input.body.type === departure.turn.input.body.type;
  return (!departure.rule.tracesTo && earlier.find(isLike)) || departure;
}

/**
 * Finds the first departure that is linked to the harm, and follows it back to where the mistake was made: to another
 * turn of the node, or to the sender of a wrong message. It too needs the original `records`.
 */
export function likelyCause(records: readonly StepRecord[], harm: Harm): LikelyCause | null {
  const untilHarm = records.slice(0, harm.step + 1);
  const memory = new RunMemory(untilHarm, lastWrongValueIn(untilHarm));
  if (hasRenamedMessages(memory)) return null;
  const links = harmLinks(untilHarm, harm);
  const isStall = harm.guarantee === 'progress';
  const check = new RuleCheck(memory, paperRules);
  const firm: Departure[] = [];
  let found: { readonly shown: Departure; readonly made: Departure } | undefined;
  for (const turn of memory.turns) {
    // One mistake makes many rules seem broken in a stall, so one that is broken for sure goes before an earlier one.
    const isOpen = (rule: PaperRule) =>
      !found || (isStall && !!found.shown.rule.needsHarm && !rule.needsHarm);
    const matters = (rule: PaperRule) => isOpen(rule) && rule.leadsTo.some((to) => links[to](turn));
    const broken = check.take(turn, matters);
    if (!check.misleaderOf(turn)) firm.push(...broken.filter(({ rule }) => !rule.needsHarm));
    const shown = broken.find(({ rule }) => matters(rule));
    if (shown) found = { shown, made: { ...shown, ...shown.rule.tracesTo?.(turn, memory) } };
  }
  if (!found) return null;
  const { shown, made } = found;
  const root = check.misleaderOf(shown.turn) ?? check.misleaderOf(made.turn) ?? made;
  return causeOf(records, isStall ? firstLike(root, firm) : root);
}
