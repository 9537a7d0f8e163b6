/** The rules for the length of election timeouts. */

import {
  beginsElection,
  fixedTimeoutOf,
  isTick,
  timeoutRangeOf,
} from '../../cluster/candidacies.ts';
import { labHeartbeatMs } from '../../cluster/node-state.ts';
import type { LabTurn } from '../../cluster/state.ts';
import { grantsVote, onInput, type PaperRule } from './rule.ts';
import type { RunMemory } from './run-memory.ts';

/** A warning needs this many elections of a node, so that their timeouts cover most of the range that it draws from. */
export const electionsSampled = 16;
/** A cause needs fewer, because the run has also shown the harm. */
const electionsOfCause = 6;
/** In a narrower range, split votes are so common that the liveness check may give up on an election that would end. */
const rangeMsMin = 20;

/** Checks the timeouts of the whole run. The phrase has no count of elections, as a report shows only some of them. */
type TimeoutCheck = (id: string, memory: RunMemory) => string | false;

/** Whether the node has stood often enough, always with one timeout, for that to explain a cluster without a leader. */
export function reusesTimeout(id: string, { candidacies }: RunMemory): boolean {
  const count = candidacies.filter(({ node }) => node === id).length;
  return count >= electionsOfCause && fixedTimeoutOf(candidacies, id) !== null;
}

/** Whether a voter turned this candidate down as a rival, or put its own election off because of it. */
function spoilsElection({ number, after }: LabTurn, { turns }: RunMemory): boolean {
  return turns.slice(number).some((turn) => {
    const { src, body } = turn.input;
    if (src !== after.id || body.type !== 'RequestVote' || body.term !== after.currentTerm)
      return false;
    const isRival = turn.after.role === 'candidate' && turn.after.currentTerm === body.term;
    return isRival || (!grantsVote(turn) && turn.before.timerDueMs !== turn.after.timerDueMs);
  });
}

/** Returns a rule that gives a warning, and one that explains a cluster without a leader. */
function rulesOf(rule: PaperRule['rule'], check: TimeoutCheck): PaperRule[] {
  const from = (countMin: number, turn: LabTurn, memory: RunMemory) => {
    if (!beginsElection(turn)) return false;
    const { id } = turn.after;
    const own = memory.candidacies.filter(
      ({ node, number }) => node === id && number <= turn.number,
    );
    return own.length >= countMin && check(id, memory);
  };
  return [
    { rule, leadsTo: [], check: (turn, memory) => from(electionsSampled, turn, memory) },
    {
      rule,
      leadsTo: ['noLeader'],
      needsHarm: true,
      check: (turn, memory) => {
        const violation = from(electionsOfCause, turn, memory);
        return violation && spoilsElection(turn, memory) && violation;
      },
    },
  ];
}

/** True for a rule of this file. These are advice, not part of Figure 2, so even a strict check passes with their warnings. */
export function isAdvice(rule: string): boolean {
  return timeoutRules.some((one) => one.rule.startsWith(rule));
}

export const timeoutRules: readonly PaperRule[] = [
  ...rulesOf(
    'A node draws a new random timeout for each election. Otherwise two nodes with nearly the same timeout split the vote again and again, or a node with an old log always stands first. §5.2',
    (id, { candidacies }) => {
      const timeoutMs = fixedTimeoutOf(candidacies, id);
      return (
        timeoutMs !== null && `has the same timeout of ${timeoutMs} ms in each of its elections`
      );
    },
  ),
  ...rulesOf(
    `Election timeouts are spread widely, such as from 150 to 300 ms, so that one node usually wins before another stands. A range of less than ${rangeMsMin} ms is too narrow, and may fail the check by chance. §5.2`,
    (id, { candidacies }) => {
      // Each node may have a narrow range of its own, so the other candidates count too.
      const [shortest, longest] = timeoutRangeOf(candidacies);
      return (
        longest - shortest < rangeMsMin &&
        candidacies.some(({ node }) => node !== id) &&
        `and all other candidates have timeouts between ${shortest} and ${longest} ms in each of their elections`
      );
    },
  ),
  {
    rule: `An election timeout is well above the ${labHeartbeatMs} ms between two heartbeats. Otherwise followers depose a healthy leader. §5.6`,
    leadsTo: ['noLeader'],
    check: onInput('AppendEntries', (_, { after, atMs }, { turns, candidacies }) => {
      const waitMs = after.electionTimerMs ?? Number.POSITIVE_INFINITY;
      if (waitMs > labHeartbeatMs || after.timerDueMs !== atMs + waitMs) return null;
      if (candidacies.length === 0 || turns.some(isTick)) return null;
      return `set its election timer to ${Math.round(waitMs)} ms`;
    }),
  },
];
