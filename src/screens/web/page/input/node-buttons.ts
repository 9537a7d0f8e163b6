/** The buttons that apply to a node in its current state. */

import {
  type ClusterView,
  type DirectAction,
  isIsolated,
  keyRefusal,
  leaderOf,
  type NodeView,
} from '../../../../core/control/index.js';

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
