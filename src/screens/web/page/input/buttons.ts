/** The buttons that apply to the cluster and to a node in their current state, and the reasons for disabling them. */

import {
  type ClusterView,
  cutOffLeader,
  type DirectAction,
  type Intent,
  isIsolated,
  keyRefusal,
  leaderOf,
  minorityWriteObstacle,
  type NodeView,
  nodesMax,
  partitionObstacle,
} from '../../../../core/control/index.ts';

export interface ClusterButton {
  readonly label: string;
  /** The keyboard action that the button triggers. A cluster that lacks it gets no button. */
  readonly action: DirectAction;
  /** What the button does instead, if no key does quite the same. */
  readonly own?: { readonly intent: Intent; readonly tip: string };
  /** Why the button is disabled. Null when it can be used. */
  readonly obstacle: string | null;
}

/** Unusable buttons are disabled, not removed, so that none moves under the pointer. */
export function quickButtons(view: ClusterView): ClusterButton[] {
  const obstacle = leaderOf(view) ? null : 'there is no leader';
  return supported(view, [
    { label: 'Kill leader', action: 'killLeader', obstacle },
    view.links.length > 0
      ? { label: 'Heal', action: 'heal', obstacle: null }
      : partitionButton(view),
  ]);
}

export function rareButtons(view: ClusterView): ClusterButton[] {
  const noneDead = view.nodes.some(({ state }) => state === 'dead') ? null : 'no node is dead';
  const own = {
    intent: { type: 'restart', target: 'all' },
    tip: 'restart all dead nodes',
  } as const;
  return supported(view, [
    { label: 'Minority write', action: 'minorityWrite', obstacle: minorityWriteObstacle(view) },
    { label: 'Split vote', action: 'align', obstacle: splitObstacle(view) },
    { label: 'Add node', action: 'add', obstacle: addObstacle(view) },
    { label: 'Restart all', action: 'restart', own, obstacle: noneDead },
    { label: 'Undo', action: 'undo', obstacle: isBroken(view) ? null : 'nothing is broken' },
  ]);
}

function supported(view: ClusterView, buttons: readonly ClusterButton[]): ClusterButton[] {
  return buttons.filter(({ action }) => keyRefusal(action, view) === null);
}

function partitionButton(view: ClusterView): ClusterButton {
  const own = { intent: cutOffLeader(view), tip: 'cut the leader off from the majority' };
  return { label: 'Partition', action: 'isolate', own, obstacle: partitionObstacle(view) };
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

type NodeButton = readonly [label: string, action: DirectAction];

export function nodeButtons(view: ClusterView, node: NodeView): NodeButton[] {
  return fittingButtons(view, node).filter(([, action]) => keyRefusal(action, view) === null);
}

function fittingButtons(view: ClusterView, { id, state, report }: NodeView): NodeButton[] {
  if (state === 'unreachable') return [];
  if (state === 'dead') return [['Restart', 'restart']];
  const buttons: NodeButton[] = [['Kill', 'kill']];
  if (state === 'paused') return [...buttons, ['Resume', 'pauseOrResume']];
  buttons.push(['Pause', 'pauseOrResume']);
  if (!isIsolated(view, id)) buttons.push(['Isolate', 'isolate']);
  if (report?.role === 'learner') buttons.push(['Promote', 'promote']);
  else if (leaderOf(view)?.id !== id)
    buttons.push(['Make leader', 'transfer'], ['Time out', 'timeout']);
  return [...buttons, ['Snapshot', 'snapshot']];
}
