/** Cuts a leader off from its majority, for the buttons and keys that show what a partition does. */

import type { Intent } from '../intents/intents.ts';
import { isSupported } from '../view/support.ts';
import { type ClusterView, leaderOf } from '../view/view.ts';

/** Cuts the leader off with the largest minority. Its members are neighbours in the ring, so the wall is straight. */
export function cutOffLeader(view: ClusterView): Intent {
  const ids = view.nodes.map(({ id }) => id);
  const first = Math.max(
    0,
    view.nodes.findIndex(({ id }) => id === leaderOf(view)?.id),
  );
  const minority = [...ids, ...ids].slice(
    first,
    first + Math.max(1, Math.ceil(ids.length / 2) - 1),
  );
  return isSupported(view, 'partition')
    ? { type: 'partition', groups: [minority] }
    : { type: 'isolate', target: minority[0] ?? 'leader' };
}

export function partitionObstacle({ nodes }: ClusterView): string | null {
  return nodes.length < 2 ? 'a partition needs two nodes' : null;
}

export function minorityWriteObstacle(view: ClusterView): string | null {
  if (view.links.length > 0) return 'heal the network first';
  return leaderOf(view) ? partitionObstacle(view) : 'there is no leader';
}

/** The `count`th write that a button or key sends. In a cell, a value such as 1 would be taken for the entry's term. */
export function sampleWrite(count: number): string {
  return `SET x ${10 * count}`;
}
