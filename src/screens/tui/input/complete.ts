/** Tab completion for the `:` command line, covering leto-cluster subcommands and the UI's own commands. */

import { type ClusterView, completeWith, verbCompletions } from '../../../core/control/index.js';

/** Commands that exist only in the terminal UI. decide-command.ts handles them. */
export const uiWords: readonly string[] = ['help', 'q', 'quit'];

/** Returns the possible completions of the last word in `text`. Empty for a Redis command. */
export function completionsOf(text: string, view: ClusterView): string[] {
  return verbCompletions(text, view, uiWords);
}

/** Extends the last word of `text` to the longest common prefix of its completions. */
export function complete(text: string, view: ClusterView): string {
  return completeWith(text, completionsOf(text, view));
}
