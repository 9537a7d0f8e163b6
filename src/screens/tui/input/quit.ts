import type { ClusterView } from '../../../core/control/index.js';
import { keysWritten, type UiState } from '../scene.js';
import { type UiDecision, updateUi } from './ui-decision.js';

/** Handles `q`. Asks for confirmation if quitting would delete the data of a cluster that holds keys. */
export function quit(ui: UiState, view: ClusterView): UiDecision {
  const isAsked = ui.quitMode === 'delete' && keysWritten(ui, view) > 0;
  return isAsked ? updateUi(ui, { prompt: { type: 'quit' } }) : { type: 'quit' };
}
