/**
 * Says of an event that it is about to happen, for who looks ahead in simulated time. What is worth stopping
 * for is in the table.
 */

import type { ClusterEvent } from './events.js';

/** How the sentence of each turning point goes on after the node, and how it does before it has happened. */
const turns: Readonly<
  Partial<Record<ClusterEvent['event'], readonly [told: string, foretold: string]>>
> = {
  becamePreCandidate: ['asks', 'will ask'],
  becameCandidate: ['is', 'will be'],
  becameLeader: ['won', 'will win'],
  electionFailed: ['did not', 'will not'],
  steppedDown: ['stepped', 'will step'],
  votedFor: ['voted', 'will vote'],
  voteRefused: ['refused', 'will refuse'],
  preVoteRefused: ['refused', 'will refuse'],
  truncated: ['dropped', 'will drop'],
  followerLostEntries: ['repairs', 'will repair'],
  snapshotInstalled: ['installed', 'will install'],
  entryCommitted: ['committed', 'will commit'],
};

/** Returns null for an event that changes nothing of how things go on. */
export function predictEvent({ event, node, text }: ClusterEvent): string | null {
  const [told, foretold] = turns[event] ?? [];
  const start = `${node} ${told} `;
  if (!text.startsWith(start)) return null;
  const rest = text.slice(start.length).replace('and votes for', 'and vote for');
  return `${node} ${foretold} ${rest}`;
}
