/** Describes a cluster whose time is stopped, in words that tests compare. */

import type { LocalCluster } from '../../../src/engines/cluster/index.ts';

export function rolesOf(cluster: Pick<LocalCluster, 'status'>): string {
  const roles = cluster.status().nodes.flatMap(({ id, role }) => (role ? [`${id} ${role}`] : []));
  return roles.join(', ');
}

/** Describes the next message or timer that waits while time is stopped, as `n1 <- PreVote` or `n1 timer`. */
export function nextOf(cluster: Pick<LocalCluster, 'view'>): string {
  const [first] = cluster.view().held;
  if (!first) return 'nothing';
  const { node } = first;
  return first.type === 'timer' ? `${node} timer` : `${node} <- ${first.message.type}`;
}
