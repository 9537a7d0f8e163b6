/**
 * Decides how the UI responds to a key in the panel of messages while time is stopped: a cursor chooses
 * one of the held events, which then runs, is lost or waits longer.
 */

import {
  actionOf,
  type ClusterView,
  heldName,
  isSupported,
  unsupportedText,
} from '../../../core/control/index.js';
import type { UiState } from '../scene.js';
import { dispatchIntent, refuse, type UiDecision, updateUi } from './ui-decision.js';

/** True while the cursor in the held events can be seen. */
export function hasHeldCursor({ focus }: UiState, { speed, held }: ClusterView): boolean {
  return focus === 'messages' && speed === 0 && held.length > 0;
}

/** Returns the position of the chosen event: the first one, unless the user has moved the cursor. */
export function heldCursor({ heldEvent }: UiState, { held }: ClusterView): number {
  return Math.max(
    0,
    held.findIndex((event) => heldName(event) === heldEvent),
  );
}

/** Returns null for keys that mean nothing special here. */
export function decideHeld(key: string, ui: UiState, view: ClusterView): UiDecision | null {
  if (!hasHeldCursor(ui, view)) return null;
  const at = heldCursor(ui, view);
  const move = actionOf(key, 'cluster', 'terminal');
  if (move === 'up' || move === 'down') {
    const next = view.held[move === 'up' ? at - 1 : at + 1] ?? view.held[at];
    return updateUi(ui, { heldEvent: next ? heldName(next) : null });
  }
  const chosen = view.held[at];
  const type = actionOf(key, 'held', 'terminal');
  if (!chosen || !type) return null;
  if (!isSupported(view, type)) return refuse(ui, unsupportedText(type, view));
  if (chosen.type === 'timer' && type !== 'run') {
    return refuse(ui, 'this is a timer: it can be run, but neither lost nor delayed');
  }
  return dispatchIntent(ui, { type, event: heldName(chosen) });
}
