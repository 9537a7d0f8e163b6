/** Filters routine events out of the event lists that users see. */

import type { ClusterEvent } from '../../core/control/index.js';

type EventType = ClusterEvent['event'];

/** The events of a normal, undisturbed cluster start. */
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

/** Events that are shown even during a normal startup, without causing its routine events to be shown too. */
const asides: ReadonlySet<EventType> = new Set(['recordingStarted', 'warned']);

/**
 * Drops the initial `started` events, `ready`, and speed changes. Every screen shows the speed anyway, and a lesson
 * changes it at each step.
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
 * Returns the events worth showing: drops routine ones, and reduces a completed, normal startup to its `becameLeader`
 * event. If the user slowed or disturbed the first election, all its events are kept.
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
