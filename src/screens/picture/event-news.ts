/** Tells the events that people want to read from those that only programs need. */

import type { ClusterEvent } from '../../core/control/index.js';

type EventType = ClusterEvent['event'];

/** What happens whenever a cluster starts and nobody interferes. */
const routineOfStart: ReadonlySet<EventType> = new Set([
  'started',
  'configurationChanged',
  'becamePreCandidate',
  'preVoteRefused',
  'becameCandidate',
  'votedFor',
  'voteRefused',
  'electionFailed',
  'becameLeader',
  'becameFollower',
  'entryCommitted',
]);

/** What neither belongs to the start nor disturbs it. */
const asides: ReadonlySet<EventType> = new Set(['recordingStarted', 'warned']);

/**
 * Leaves out that the first nodes started, that the cluster is ready, and changes of the speed: every screen shows
 * the speed anyway, and a lesson changes it at each step.
 */
export function withoutChatter(events: readonly ClusterEvent[]): ClusterEvent[] {
  const readyAt = events.findIndex(({ event }) => event === 'ready');
  const startEnd =
    readyAt >= 0 ? readyAt : events.findIndex(({ event }) => event === 'becameLeader');
  return events.filter(({ event }, at) => {
    if (event === 'started') return startEnd >= 0 && at > startEnd;
    return event !== 'ready' && event !== 'speedChanged';
  });
}

/**
 * Leaves out the chatter, and of a start that is over and took its usual course all but who won. If somebody slowed
 * or disturbed the first election, they want to see it.
 */
export function newsAmong(events: readonly ClusterEvent[]): ClusterEvent[] {
  const readyAt = events.findIndex(({ event }) => event === 'ready');
  const start = events.slice(0, Math.max(0, readyAt));
  const isUsual = start.every(({ event }) => routineOfStart.has(event) || asides.has(event));
  const routine = new Set(
    start.filter(({ event }) => isUsual && event !== 'becameLeader' && !asides.has(event)),
  );
  return withoutChatter(events).filter((event) => !routine.has(event));
}
