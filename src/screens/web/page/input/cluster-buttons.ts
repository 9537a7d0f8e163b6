/** The toolbar buttons that act on the whole cluster, and the reasons for disabling them. */

import {
  type ClusterView,
  type DirectAction,
  keyRefusal,
  leaderOf,
  nodesMax,
} from '../../../../core/control/index.js';

export interface ClusterButton {
  readonly label: string;
  /** The keyboard action that the button triggers. Only `restartAll` has no key. */
  readonly action: DirectAction | 'restartAll';
  /** Why the button is disabled. Null when it can be used. */
  readonly obstacle: string | null;
}

/** Returns the toolbar's buttons. Unusable ones are disabled, not removed, so that none moves under the pointer. */
export function clusterButtons(view: ClusterView): ClusterButton[] {
  const noLeader = leaderOf(view) ? null : 'there is no leader';
  const noneDead = view.nodes.some(({ state }) => state === 'dead') ? null : 'no node is dead';
  const noneCut = view.links.length > 0 ? null : 'all links work';
  const buttons: ClusterButton[] = [
    { label: 'Kill leader', action: 'killLeader', obstacle: noLeader },
    { label: 'Split vote', action: 'align', obstacle: splitObstacle(view) },
    { label: 'Add node', action: 'add', obstacle: addObstacle(view) },
    { label: 'Restart all', action: 'restartAll', obstacle: noneDead },
    { label: 'Heal', action: 'heal', obstacle: noneCut },
    { label: 'Undo', action: 'undo', obstacle: isBroken(view) ? null : 'nothing is broken' },
  ];
  return buttons.filter(
    ({ action }) => keyRefusal(action === 'restartAll' ? 'restart' : action, view) === null,
  );
}

function splitObstacle(view: ClusterView): string | null {
  if (view.faults.alignArmed) return 'the next vote will be split already; kill the leader';
  const leader = leaderOf(view);
  const rivals = view.nodes.filter(
    (node) => node !== leader && node.state === 'running' && node.report?.role !== 'learner',
  );
  return rivals.length < 2 ? 'a split vote needs two running followers' : null;
}

function addObstacle(view: ClusterView): string | null {
  if (view.nodes.length >= nodesMax) return `a cluster has at most ${nodesMax} nodes`;
  return leaderOf(view) ? null : 'only a leader can add a node, and there is none';
}

function isBroken({ nodes, links, faults }: ClusterView): boolean {
  const isDown = nodes.some(({ state }) => state === 'dead' || state === 'paused');
  return isDown || links.length > 0 || faults.disks.length > 0 || faults.alignArmed;
}
