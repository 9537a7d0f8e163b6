/** Says what a node's next timer is for, in the lists of what waits while time is stopped. */

import type { ClusterView, NodeId } from '../../core/control/index.ts';

/** Returns what the node sends when its timer is due, if it leads and so has no election timer. Otherwise null. */
export function leaderTimerName(
  { nodes, links }: Pick<ClusterView, 'nodes' | 'links'>,
  node: NodeId,
): string | null {
  if (nodes.find(({ id }) => id === node)?.report?.role !== 'leader') return null;
  // A message on a slow link may be a timer of its sender, and the view does not say which comes first.
  const isSlow = links.some((link) => link.from === node && link.delayMs + link.jitterMs > 0);
  return isSlow ? 'heartbeat or delayed message' : 'heartbeat';
}
