import type { ClusterView } from '../../../core/control/index.js';
import { keysWritten, type UiState } from '../scene.js';
import { type UiDecision, updateUi } from './ui-decision.js';

/** Decides what `q` does: it asks first when the data and the keys in them would be deleted. */
export function quit(ui: UiState, view: ClusterView): UiDecision {
  const isAsked = ui.quitMode === 'delete' && keysWritten(ui, view) > 0;
  return isAsked ? updateUi(ui, { prompt: { type: 'quit' } }) : { type: 'quit' };
}
