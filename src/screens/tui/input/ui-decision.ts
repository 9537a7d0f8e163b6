/** What the terminal UI's input handlers (decide*.ts) return: an action for the `Controls` class to execute. */

import type { ClientLine, ClusterView, Intent } from '../../../core/control/index.ts';
import { keysWritten, type UiState } from '../scene.ts';

/** What to do in response to user input. Variants with `ui` also replace the UI state. */
export type UiDecision =
  | { readonly type: 'update'; readonly ui: UiState }
  | {
      readonly type: 'dispatch';
      readonly intent: Intent;
      readonly writesTo?: string;
      readonly ui: UiState;
    }
  | { readonly type: 'sendCommand'; readonly line: ClientLine; readonly ui: UiState }
  | { readonly type: 'fastForward'; readonly ui: UiState }
  | { readonly type: 'redraw' | 'suspend' | 'quit' };

/** Returns a response to user input that changes the UI state and leaves the cluster alone. */
export function updateUi(ui: UiState, change: Partial<UiState>): UiDecision {
  return { type: 'update', ui: { ...ui, ...change } };
}

export function refuse(ui: UiState, text: string): UiDecision {
  return updateUi(ui, { note: { text, isFailure: true } });
}

/** Returns a decision that runs a cluster operation, such as killing a node. */
export function dispatchIntent(ui: UiState, intent: Intent): UiDecision {
  return { type: 'dispatch', intent, ui };
}

/** Handles `q`. Asks for confirmation if quitting would delete the data of a cluster that holds keys. */
export function quit(ui: UiState, view: ClusterView): UiDecision {
  const isAsked = ui.quitMode === 'delete' && keysWritten(ui, view) > 0;
  return isAsked ? updateUi(ui, { prompt: { type: 'quit' } }) : { type: 'quit' };
}
