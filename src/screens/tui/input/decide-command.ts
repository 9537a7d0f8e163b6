/**
 * Decides what a line typed after `:` does: a verb acts on the cluster, as in a shell, and anything
 * else goes to a node. core/control/verbs/typed-line.ts reads the line.
 */

import { LetoError } from '../../../core/base/index.js';
import {
  type ClusterView,
  checkSupported,
  parseVerbLine,
  readClientLine,
  typedVerb,
} from '../../../core/control/index.js';
import { showBelow } from '../layout/focus.js';
import { historyLinesMax, selectedNode, type UiState } from '../scene.js';
import { uiWords } from './complete.js';
import { quit } from './quit.js';
import { dispatchIntent, refuse, type UiDecision, updateUi } from './ui-decision.js';

/** True when the line goes to a node, as it is typed now. */
export function isForNode(text: string): boolean {
  const [first = ''] = text.trimStart().split(' ', 1);
  return typedVerb(text) === null && !uiWords.includes(first);
}

/** Returns the decision for a line that was entered. `before` has no prompt any more. */
export function decideCommand(text: string, before: UiState, view: ClusterView): UiDecision {
  const line = text.trim();
  if (/^:?>?$/.test(line)) return updateUi(before, {});
  const others = before.history.filter((one) => one !== line);
  const ui = { ...before, history: [...others, line].slice(-historyLinesMax) };
  if (line === 'help') return updateUi(ui, { isHelpOpen: true, helpTop: 0 });
  if (uiWords.includes(line)) return quit(ui, view);
  try {
    if (isForNode(line)) return sendToNode(line, ui, view);
    const intent = parseVerbLine(typedVerb(line) ?? line);
    checkSupported(view, intent.type);
    return dispatchIntent(ui, intent);
  } catch (error) {
    if (!(error instanceof LetoError)) throw error;
    return refuse(ui, error.message);
  }
}

/** The reply comes into view, but the focus stays: the arrows must go on doing what they did. */
function sendToNode(text: string, ui: UiState, view: ClusterView): UiDecision {
  const line = readClientLine(text, selectedNode(view, ui)?.id ?? '', view);
  const scroll = { ...ui.scroll, client: 0 };
  return { type: 'sendCommand', line, ui: { ...showBelow(ui, 'client'), scroll, note: null } };
}
