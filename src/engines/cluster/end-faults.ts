/** Works out how to bring a cluster back from any mix of faults, including those that `undo` has forgotten. */

import type { ClusterView, Intent } from '../../core/control/index.ts';

/**
 * Returns the actions that end all faults of time, disks, links and nodes, and leave the cluster running at `speed`.
 * Nodes come last, because they need time and a working disk to start.
 */
export function intentsToEndFaults(view: ClusterView, speed: number): Intent[] {
  const isAny = (state: string) => view.nodes.some((node) => node.state === state);
  const intents: Intent[] = view.speed === speed ? [] : [{ type: 'speed', factor: speed }];
  for (const { node } of view.faults.disks)
    intents.push({ type: 'disk', target: node, fault: { type: 'ok' } });
  if (view.links.length > 0) intents.push({ type: 'heal' });
  if (isAny('paused')) intents.push({ type: 'resume', target: 'all' });
  if (isAny('dead')) intents.push({ type: 'restart', target: 'all' });
  return intents;
}
