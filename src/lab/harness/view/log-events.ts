/** Derives the events for entries that a node truncates or commits, and lists the state that a kill would lose. */

import { joinNames } from '../../../core/base/index.ts';
import { majority, nodeId } from '../../../core/control/index.ts';
import type { LogIndex, Term } from '../../../core/raft/index.ts';
import type { LabNodeState } from '../cluster/state.ts';
import { isSameLabEntry, sharedLength } from '../judge/entries.ts';
import { type LabEvent, occasionText, type SeenTurn, standardEvent } from './lab-event.ts';

/** The maximum number of terms that a truncation event lists. */
const droppedTermsMax = 8;

export function logEvents(turn: SeenTurn): LabEvent[] {
  return [dropEvent(turn), commitEvent(turn)].flatMap((event) => event ?? []);
}

function rangeText(from: number, to: number): string {
  return from === to ? `entry ${from}` : `entries ${from} to ${to}`;
}

function dropEvent(turn: SeenTurn): LabEvent | null {
  const { before, after, input } = turn;
  const from = (sharedLength(before.log, after.log) + 1) as LogIndex;
  if (from > before.log.length) return null;
  const last = before.log.findLastIndex((entry, at) => !isSameLabEntry(entry, after.log[at]));
  const to = (last + 1) as LogIndex;
  const dropped = before.log.slice(from - 1, to).map(({ term }) => term as Term);
  const droppedTerms = [...new Set(dropped)].sort((a, b) => a - b).slice(0, droppedTermsMax);
  const { body } = input;
  const what = `${after.id} dropped ${rangeText(from, to)} (term ${droppedTerms.join(', ')}) ${occasionText(turn)}`;
  if (body.type !== 'AppendEntries') return { event: 'truncated', from, to, text: what };
  const newTerm = body.entries[from - body.prevLogIndex - 1]?.term as Term | undefined;
  if (newTerm === undefined || newTerm === dropped[0]) {
    return { event: 'truncated', from, to, text: `${what}, which has no other term there` };
  }
  if (body.term < before.currentTerm) return { event: 'truncated', from, to, text: what };
  const leader = { leader: nodeId(input.src), leaderTerm: body.term as Term };
  const reason = { type: 'conflict', ...leader, droppedTerms, newTerm } as const;
  return standardEvent(turn, { type: 'truncated', from, to, reason });
}

/** Builds the `entryCommitted` event if a leader's commitIndex rose. Its `term` is the leader's, not the entry's. */
function commitEvent(turn: SeenTurn): LabEvent | null {
  const { before, after, nodes, traffic } = turn;
  const { id, commitIndex: index, currentTerm: term } = after;
  if (after.role !== 'leader' || index <= before.commitIndex) return null;
  const seen = { event: 'entryCommitted', index, term } as const;
  const entry = after.log[index - 1];
  if (!entry) {
    const text = `${id} set its commitIndex to ${index}, although its log ends at ${after.log.length}`;
    return { ...seen, text };
  }
  const holders = nodes
    .filter(({ log }) => isSameLabEntry(log[index - 1], entry))
    .map((node) => nodeId(node.id));
  const storedBy = holders.filter((one) => one === id || traffic.hasAcknowledged(one, index));
  const isKnown = storedBy.length >= majority(nodes.length);
  const named = isKnown ? storedBy : holders;
  const who = `${joinNames(named)} ${named.length === 1 ? 'has' : 'have'} it, ${named.length} of ${nodes.length}`;
  const as = entry.term === term ? '' : ` as leader of term ${term}`;
  const link = named.length >= majority(nodes.length) ? ':' : ', although only';
  const text = `${id} committed entry ${index} of term ${entry.term}${as}${link} ${who}`;
  const reason = { type: 'stored', storedBy, voters: nodes.length } as const;
  return { ...seen, ...(isKnown && { reason }), text };
}

/** Describes the parts of a node's state that are not yet persisted. */
export function unsavedParts({ id, currentTerm, votedFor, log, disk }: LabNodeState): string[] {
  const saved = sharedLength(log, disk.log);
  const hasVote = votedFor !== null && votedFor !== disk.votedFor;
  return [
    ...(currentTerm === disk.currentTerm ? [] : [`term ${currentTerm}`]),
    ...(hasVote ? [`its vote for ${votedFor === id ? 'itself' : votedFor}`] : []),
    ...(saved < log.length ? [rangeText(saved + 1, log.length)] : []),
  ];
}
