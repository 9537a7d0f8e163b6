/** Rewrites the description of a cluster event in the future tense, for UIs that look ahead in simulated time. */

import type { ClusterEvent } from './events.ts';

/** The events that can be predicted, each with the verb in its description and that verb's future tense. */
const eventVerbs: Readonly<
  Partial<Record<ClusterEvent['event'], readonly [verb: string, futureVerb: string]>>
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

/** Describes an event in the future tense ("n1 will win ..."), or returns null if it is not worth predicting. */
export function predictEvent({ event, node, text }: ClusterEvent): string | null {
  const [verb, futureVerb] = eventVerbs[event] ?? [];
  const start = `${node} ${verb} `;
  if (!text.startsWith(start)) return null;
  const rest = text.slice(start.length).replace('and votes for', 'and vote for');
  return `${node} ${futureVerb} ${rest}`;
}

/** How long to look for an event before deeming the cluster idle: in election timeouts, with a minimum in ms. */
const horizon = { timeouts: 4, msMin: 3000 };

interface Timed {
  readonly report: { readonly electionTimer: { readonly timeoutMs: number } | null } | null;
}

/** Returns how much of a cluster's time must pass without a notable event before it counts as idle. */
export function quietMsOf({ nodes }: { readonly nodes: readonly Timed[] }): number {
  const timeouts = nodes.map(({ report }) => report?.electionTimer?.timeoutMs ?? 0);
  return Math.max(horizon.msMin, horizon.timeouts * Math.max(0, ...timeouts));
}
