/** Says whether writes succeed. What the background writer observes outranks what the links and roles suggest. */

import {
  type ClusterView,
  isSupported,
  leaderOf,
  serviceOf,
  toStatus,
} from '../../core/control/index.ts';
import type { WriteTally } from './write-tally.ts';

interface WriteVerdict {
  readonly kind: 'good' | 'bad' | 'stopped' | 'unknown';
  /** Such as `✓ writes succeed`. */
  readonly text: string;
  /** A continuation of `text` that may be left out, such as `, 4 of 5 nodes`. May be empty. */
  readonly detail: string;
}

/** `writes` is null unless the background writer is on. With `isGuided`, stopped time is not mentioned. */
export function writeVerdictOf(
  view: ClusterView,
  nowMs: number,
  writes: WriteTally | null,
  isGuided = false,
): WriteVerdict {
  const status = toStatus(view, nowMs);
  const { isServing, lacksQuorum, share, text } = serviceOf({ ...status, speed: 1 }, view);
  const bad = (why: string): WriteVerdict => ({ kind: 'bad', text: `✗ ${why}`, detail: '' });
  // A lesson stops and steps time by itself, several times a second.
  if (view.speed === 0 && !isGuided) {
    if (lacksQuorum) return bad('no quorum, and time is stopped');
    return { kind: 'stopped', text: `‖ ${serviceOf(status, view).text}`, detail: '' };
  }
  const hasLearners = view.nodes.some(({ report }) => report?.voter === false);
  const reach = share ? `${share} ${hasLearners ? 'voters' : 'nodes'}` : text;
  const good = (verdict: string): WriteVerdict => ({
    kind: 'good',
    text: `✓ ${verdict}`,
    detail: `, ${reach}`,
  });
  if (!isServing && isSupported(view, 'guarantees')) return bad(text);
  if (writes && !leaderOf(view)) return bad('writes fail');
  if (writes) return writes.isFailing ? bad('writes wait or fail') : good('writes succeed');
  // Without Raft's guarantees, or a view of the links, only a write can show whether writes succeed.
  if (share) return good('accepts writes');
  return { kind: 'unknown', text: reach, detail: '' };
}
