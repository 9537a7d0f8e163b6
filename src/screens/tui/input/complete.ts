/** Completes what is typed after `:`: the verbs of src/core/control, and the words of this program. */

import { type ClusterView, completeWith, verbCompletions } from '../../../core/control/index.js';

/** The words that only this program understands. decide-command.ts carries them out. */
export const uiWords: readonly string[] = ['help', 'q', 'quit'];

/** Returns the words that the last one of `text` may become. Empty for a command to a node. */
export function completionsOf(text: string, view: ClusterView): string[] {
  return verbCompletions(text, view, uiWords);
}

/** Returns the text with its last word completed as far as all candidates agree. */
export function complete(text: string, view: ClusterView): string {
  return completeWith(text, completionsOf(text, view));
}
