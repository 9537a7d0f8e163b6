/** Read-only mode (`attach --watch`): refuses any input that would change the cluster. */

import type { ClusterView } from '../../../core/control/index.js';
import type { UiState } from '../scene.js';
import { decide } from './decide.js';
import { refuse, type UiDecision } from './ui-decision.js';

export function decideAsWatcher(key: string, ui: UiState, view: ClusterView): UiDecision {
  return asWatcher(decide(key, ui, view), ui);
}

/** Refuses user input whose effect (`decision`) would change the cluster. `ui` is the UI state before that input. */
export function asWatcher(decision: UiDecision, ui: UiState): UiDecision {
  if (!changesCluster(decision)) return decision;
  return refuse({ ...ui, prompt: null }, 'you are watching: this terminal changes nothing');
}

function changesCluster(decision: UiDecision): boolean {
  if (decision.type === 'dispatch' || decision.type === 'sendCommand') return true;
  if (decision.type !== 'update') return false;
  const { prompt, isWriting } = decision.ui;
  const isForView = !prompt || prompt.type === 'filter' || prompt.type === 'prefix';
  return !isForView || isWriting;
}
