/** Handles input in a terminal that must not change the cluster: during a replay, and with `attach --watch`. */

import { actionOf, type ClusterView, type KeyAction } from '../../../core/control/index.ts';
import type { UiState } from '../scene.ts';
import type { Playback } from '../tui-options.ts';
import { decide } from './decide.ts';
import { refuse, type UiDecision, updateUi } from './ui-decision.ts';

/** The actions that change nothing in a cluster. They work in a recording too. */
const viewOnlyActions: ReadonlySet<KeyAction> = new Set([
  'up',
  'down',
  'jump',
  'nextPanel',
  'previousPanel',
  'zoom',
  'left',
  'right',
  'explain',
  'filter',
  'help',
  'back',
  'redraw',
  'suspend',
  'quit',
]);

/** True for actions that also work in a recording. */
export function isViewOnly(action: KeyAction): boolean {
  return viewOnlyActions.has(action);
}

/** Handles a key press while a recording is replayed. Keys that would change the cluster are refused. */
export function decideInPlayback(
  key: string,
  ui: UiState,
  view: ClusterView,
  playback: Playback,
): UiDecision {
  if (ui.prompt || ui.isHelpOpen) return decide(key, ui, view);
  const action = actionOf(key, 'cluster', 'terminal');
  // In the log panel, left and right select an entry instead of seeking in the recording. `,` and `.` still seek.
  if (ui.focus === 'log' && (action === 'left' || action === 'right')) return decide(key, ui, view);
  const replayAction = actionOf(key, 'replay', 'terminal');
  if (replayAction) {
    playback.control(replayAction);
    return updateUi(ui, { note: null });
  }
  if (action === null || isViewOnly(action)) return decide(key, ui, view);
  return refuse(ui, 'this is a recording; it cannot be changed');
}

export function decideAsWatcher(key: string, ui: UiState, view: ClusterView): UiDecision {
  return asWatcher(decide(key, ui, view), ui);
}

/** Refuses user input whose effect (`decision`) would change the cluster. `ui` is the UI state before that input. */
export function asWatcher(decision: UiDecision, ui: UiState): UiDecision {
  if (!changesCluster(decision)) return decision;
  return refuse({ ...ui, prompt: null }, 'you are watching: this terminal changes nothing');
}

function changesCluster(decision: UiDecision): boolean {
  if (['dispatch', 'sendCommand', 'fastForward'].includes(decision.type)) return true;
  if (decision.type !== 'update') return false;
  const { prompt, isWriting } = decision.ui;
  const isForView = !prompt || prompt.type === 'filter' || prompt.type === 'prefix';
  return !isForView || isWriting;
}
