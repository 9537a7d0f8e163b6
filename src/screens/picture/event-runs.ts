/** Drops routine events and collapses repeated ones into groups, so that important events stay visible. */

import { type ClusterEvent, describeLink, isRepeatOf } from '../../core/control/index.ts';
import { pluralize } from './pluralize.ts';

/** Events shown as one line: a node repeating itself, or the same change made to several links or nodes. */
export interface EventRun {
  readonly first: ClusterEvent;
  readonly last: ClusterEvent;
  readonly count: number;
  /** For a split vote, the failed election of each candidate in the term. Otherwise empty. */
  readonly failures: readonly ClusterEvent[];
}

/** How to group a kind of event that applies the same change to several links or nodes. */
interface SharedChange extends Pick<Group, 'isSame'> {
  readonly subject: string;
  /** Matches the place in an event's sentence at which to insert a note such as "; same for 2 more links". */
  readonly othersAt: RegExp;
}

const sharedChanges = new Map<ClusterEvent['event'], SharedChange>([
  ['linkChanged', { subject: 'link', othersAt: /$/, isSame: isSameChange }],
  [
    'configurationChanged',
    { subject: 'node', othersAt: /(?=: |$)/, isSame: (one, other) => one.index === other.index },
  ],
]);

/** Returns the events that match `filter`, with repeats grouped. An empty filter hides only routine events. */
export function eventRuns(events: readonly ClusterEvent[], filter: string): EventRun[] {
  return groupEvents(filter === '' ? newsAmong(events) : events, filter);
}

/**
 * Groups the events that match the filter, in order of first occurrence. An event that repeats its node's previous one
 * joins that group, or else an isolated node's PreVotes, two a second, would fill the screen. Identical changes to
 * several links also form one group, as do the failed elections of a split vote.
 */
export function groupEvents(events: readonly ClusterEvent[], filter = ''): EventRun[] {
  const runs: (EventRun & { readonly failures: ClusterEvent[] })[] = [];
  const latest = new Map<string, { readonly at: number; readonly event: ClusterEvent }>();
  const isMatch = textFilter(filter);
  const wonTerms = new Set(events.map((one) => one.event === 'becameLeader' && one.term));
  let lastSource = '';
  for (const event of events) {
    if (!isMatch(event.text)) continue;
    const { source, isSame, isSplitVote } = groupOf(event, wonTerms);
    const previous = latest.get(source);
    const run = previous && runs[previous.at];
    // Group link or membership changes only if they are consecutive. Otherwise the group would obscure which of the
    // changes caused an event that came between them.
    const isApart = sharedChanges.has(event.event) && lastSource !== source;
    if (run && isSame(event, previous.event) && !isApart) {
      if (run.failures.length > 0) run.failures.push(event);
      runs[previous.at] = { ...run, last: event, count: run.count + 1 };
    } else {
      latest.set(source, { at: runs.length, event });
      const failures = isSplitVote ? [event] : [];
      runs.push({ first: event, last: event, count: 1, failures });
    }
    lastSource = source;
  }
  return runs;
}

/**
 * Returns the event that positions a group of repeats on screen. That is the first one, except for commits, whose group
 * is labelled with the last commit.
 */
export function placeOfRun({ first, last }: EventRun): ClusterEvent {
  return last.event === 'entryCommitted' ? last : first;
}

interface RunWords {
  readonly text: string;
  /** The repeat count to display. It is 1 when `text` already summarizes the whole group. */
  readonly times: number;
}

export function runWords({ first, last, count, failures }: EventRun): RunWords {
  if (count === 1) return { text: first.text, times: 1 };
  if (failures.length > 0) return { text: splitVoteText(failures), times: 1 };
  const shared = sharedChanges.get(first.event);
  if (shared) {
    const others = `; same for ${pluralize(count - 1, `more ${shared.subject}`)}`;
    return { text: first.text.replace(shared.othersAt, others), times: 1 };
  }
  // Show no repeat count for commits: each is of a different entry, and under load not all are reported.
  if (first.event === 'entryCommitted') {
    return { text: last.text.replace(/(?=: |$)/, ', after earlier ones'), times: 1 };
  }
  return { text: last.text, times: count };
}

/** Says how the votes of a term were split between its candidates. */
function splitVoteText(failures: readonly ClusterEvent[]): string {
  const shares = failures.map(({ node, reason }) =>
    reason?.type === 'tooFewVotes' ? `${node} got ${pluralize(reason.granted.length, 'vote')}` : '',
  );
  return `term ${failures[0]?.term} ended without a leader: ${shares.join(', ')}`;
}

interface Group {
  readonly source: string;
  readonly isSplitVote?: true;
  /** True if `event` should be collapsed into one displayed line with the earlier event `other`. */
  readonly isSame: (event: ClusterEvent, other: ClusterEvent) => boolean;
}

function groupOf(event: ClusterEvent, wonTerms: ReadonlySet<unknown>): Group {
  const shared = sharedChanges.get(event.event);
  if (shared) return { source: shared.subject, isSame: shared.isSame };
  if (event.reason?.type === 'tooFewVotes' && !wonTerms.has(event.term)) {
    return { source: `term ${event.term}`, isSame: () => true, isSplitVote: true };
  }
  return { source: event.node ?? '', isSame: isRepeatOf };
}

/** True when two link events describe the same change, ignoring which link. */
function isSameChange(event: ClusterEvent, other: ClusterEvent): boolean {
  const textOf = (change: ClusterEvent) => describeLink({ ...change, from: '', to: '' });
  return textOf(event) === textOf(other);
}

/** Matches texts that contain all words of the filter, in any order and case. */
function textFilter(filter: string): (text: string) => boolean {
  const words = filter.toLowerCase().split(/\s+/);
  return (text) => {
    const lower = text.toLowerCase();
    return words.every((word) => lower.includes(word));
  };
}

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
function newsAmong(events: readonly ClusterEvent[]): ClusterEvent[] {
  const readyAt = events.findIndex(({ event }) => event === 'ready');
  const start = events.slice(0, Math.max(0, readyAt));
  const isUsual = start.every(({ event }) => routineOfStart.has(event) || asides.has(event));
  const routine = new Set(
    start.filter(({ event }) => isUsual && event !== 'becameLeader' && !asides.has(event)),
  );
  return withoutChatter(events).filter((event) => !routine.has(event));
}
