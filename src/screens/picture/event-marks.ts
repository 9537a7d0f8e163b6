/** How diagrams mark events: a glyph, a short label, and red for a fault or a loss. */

import type { ClusterEvent } from '../../core/control/index.ts';
import type { EventRun } from './event-runs.ts';

interface EventMark {
  readonly glyph: string;
  readonly label: string;
}

/** The glyph and label of each event type in diagrams. Role and link changes are drawn as bars and lines instead. */
const marks: Partial<Record<ClusterEvent['event'], EventMark>> = {
  killed: { glyph: '✗', label: 'killed' },
  crashed: { glyph: '!', label: 'crashed' },
  restarted: { glyph: '↻', label: 'restarted' },
  paused: { glyph: '‖', label: 'paused' },
  resumed: { glyph: '▸', label: 'resumed' },
  stopped: { glyph: '■', label: 'stopped' },
  removed: { glyph: '−', label: 'removed' },
  snapshotTaken: { glyph: '◆', label: 'took a snapshot' },
  snapshotInstalled: { glyph: '◇', label: 'installed a snapshot' },
  diskChanged: { glyph: '◍', label: 'disk fault changed' },
  truncated: { glyph: '✂', label: 'dropped entries' },
  followerLostEntries: { glyph: '✚', label: 'repairs a follower' },
  electionFailed: { glyph: '∅', label: 'did not win' },
  clientAnswered: { glyph: '≈', label: 'answered UNCERTAIN' },
  transferStarted: { glyph: '⇒', label: 'hands over' },
  warned: { glyph: '?', label: 'warned' },
};

/** Returns the glyph and label that represent an event in diagrams, or null when it has none. */
export function markOf({ event }: ClusterEvent): EventMark | null {
  return marks[event] ?? null;
}

/** True when a link has a fault after this change. */
export function isFaultyChange({ cut, drop, delayMs, jitterMs }: ClusterEvent): boolean {
  return Boolean(cut || drop || delayMs || jitterMs);
}

export function isFaultOrLoss(event: ClusterEvent): boolean {
  if (event.event === 'linkChanged') return isFaultyChange(event);
  if (event.event === 'diskChanged') return event.fault !== 'ok';
  return ['killed', 'crashed', 'paused', 'truncated'].includes(event.event);
}

const words: Partial<Record<ClusterEvent['event'], (event: ClusterEvent) => string>> = {
  started: () => 'started',
  becamePreCandidate: () => 'pre-candidate',
  becameCandidate: () => 'candidate',
  becameLeader: () => '★ leader',
  becameFollower: ({ leader }) => (leader ? `follows ${leader}` : 'follower'),
  steppedDown: () => 'steps down',
  votedFor: ({ candidate }) => `votes for ${candidate}`,
  voteRefused: ({ candidate }) => `refuses ${candidate}`,
  preVoteRefused: ({ candidate }) => `refuses ${candidate}`,
  entryCommitted: ({ index }) => `commits entry ${index}`,
  truncated: ({ from, to }) => (from === to ? `drops entry ${from}` : `drops ${from} to ${to}`),
  followerLostEntries: ({ follower }) => `repairs ${follower}`,
  configurationChanged: () => 'new members',
  transferStarted: ({ target }) => `hands over to ${target}`,
  transferFailed: () => 'remains leader',
  diskChanged: ({ fault }) => (fault === 'ok' ? 'disk repaired' : 'disk fault'),
  timersAligned: () => 'timers aligned',
};

/** Returns a short label for a group of repeated events, to be drawn beside their node. */
export function briefWords({ last, count, failures }: EventRun): string {
  if (last.event === 'linkChanged') {
    const change = last.cut ? 'cut' : isFaultyChange(last) ? 'faulty' : 'healed';
    const link = `${last.from}${last.oneWay ? '→' : '–'}${last.to}`;
    return `${count > 1 ? `${count} links` : link} ${change}`;
  }
  if (failures.length > 1) return 'split vote';
  const text = words[last.event]?.(last) ?? markOf(last)?.label ?? '';
  return count > 1 && last.event !== 'entryCommitted' ? `${text} ×${count}` : text;
}
