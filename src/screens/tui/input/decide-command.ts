/**
 * Decides what a line typed after `:` does. A leto-cluster subcommand acts on the cluster, as in a shell, and anything
 * else is sent to a node as a Redis command. core/control/verbs/typed-line.ts parses the line.
 */

import { LetoError } from '../../../core/base/index.ts';
import {
  type ClusterView,
  checkSupported,
  completeWith,
  parseVerbLine,
  readClientLine,
  typedVerb,
  verbCompletions,
} from '../../../core/control/index.ts';
import { showBelow } from '../layout/focus.ts';
import { historyLinesMax, selectedNode, type UiState } from '../scene.ts';
import { dispatchIntent, quit, refuse, type UiDecision, updateUi } from './ui-decision.ts';

/** Commands that exist only in the terminal UI. */
const uiWords: readonly string[] = ['help', 'q', 'quit'];

/** True if the text typed so far would be sent to a node as a Redis command. */
export function isForNode(text: string): boolean {
  const [first = ''] = text.trimStart().split(' ', 1);
  return typedVerb(text) === null && !uiWords.includes(first);
}

/** Decides what a submitted command line does. `before` is the UI state with the prompt already closed. */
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

/** Sends a Redis command that the user typed, and shows the reply panel without giving it the keyboard focus. */
function sendToNode(text: string, ui: UiState, view: ClusterView): UiDecision {
  const line = readClientLine(text, selectedNode(view, ui)?.id ?? '', view);
  const scroll = { ...ui.scroll, client: 0 };
  return { type: 'sendCommand', line, ui: { ...showBelow(ui, 'client'), scroll, note: null } };
}

/** Returns the possible completions of the last word in `text`. Empty for a Redis command. */
export function completionsOf(text: string, view: ClusterView): string[] {
  return verbCompletions(text, view, uiWords);
}

/** Extends the last word of `text` to the longest common prefix of its completions. */
export function complete(text: string, view: ClusterView): string {
  return completeWith(text, completionsOf(text, view));
}
