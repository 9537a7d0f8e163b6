/**
 * Handles key presses while a recording is replayed: they control the playback or the display, never a cluster.
 * decide.ts handles key presses for a live cluster.
 */

import type { ClusterView } from '../../../core/control/index.js';
import { actionOf, type KeyAction } from '../../../core/control/index.js';
import { controlReplay } from '../../picture/index.js';
import type { UiState } from '../scene.js';
import type { Playback } from '../tui-options.js';
import { decide } from './decide.js';
import { refuse, type UiDecision, updateUi } from './ui-decision.js';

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
    controlReplay(playback, replayAction);
    return updateUi(ui, { note: null });
  }
  if (action === null || isViewOnly(action)) return decide(key, ui, view);
  return refuse(ui, 'this is a recording; it cannot be changed');
}
