/**
 * Handles keys in the messages panel while time is stopped. A cursor selects one of the held events (pending messages
 * and timers), which the user can then run, drop or delay.
 */

import {
  actionOf,
  type ClusterView,
  heldName,
  isSupported,
  unsupportedText,
} from '../../../core/control/index.ts';
import type { UiState } from '../scene.ts';
import { dispatchIntent, refuse, type UiDecision, updateUi } from './ui-decision.ts';

/** True while the messages panel shows a cursor in its list of pending messages and timers. */
export function hasHeldCursor({ focus }: UiState, { speed, held }: ClusterView): boolean {
  return focus === 'messages' && speed === 0 && held.length > 0;
}

export function heldCursor({ heldEvent }: UiState, { held }: ClusterView): number {
  return Math.max(
    0,
    held.findIndex((event) => heldName(event) === heldEvent),
  );
}

/** Handles a key for the list of pending messages and timers. Returns null if the list does not use the key. */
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
