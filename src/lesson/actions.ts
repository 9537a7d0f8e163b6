/** The shell commands that do the same as the actions of a lesson. action-runner.ts performs them. */

import { type ClusterView, commandLineFor, commandLineOf } from '../control/index.js';
import type { Action, CommandAction } from './lesson.js';
import { writeSendLine } from './send-line.js';

/** Returns the shell command with which a user performs the same action. */
export function shellCommandOf(action: Action, view: ClusterView): string {
  if (action.type === 'intent') return commandLineOf(action.intent, view.cluster);
  const port = view.nodes.find(({ id }) => id === action.node)?.respPort ?? null;
  return port === null ? lessonLine(action) : clientCommand(action, port, view.cluster);
}

/** No shell reaches a simulated node, so what it is sent is written as in the file of a lesson. */
function lessonLine({ node, commands, times }: CommandAction): string {
  const line = `${node}> ${commands.map((words) => words.join(' ')).join('; ')}`;
  return times === 1 ? line : `${times} x ${line}`;
}

/** No shell reads anything special into such a word. */
const plainWord = /^[\p{L}\p{N}_][\p{L}\p{N}_:./-]*$/u;

/** What redis-cli could do only with pipes or quotes, which differ between shells, goes through `send`. */
function clientCommand(action: CommandAction, port: number, cluster: string): string {
  const { node, commands, times } = action;
  const [words = []] = commands;
  if (commands.length === 1 && words.every((word) => plainWord.test(word)))
    return `redis-cli -p ${port}${times === 1 ? '' : ` -r ${times}`} ${words.join(' ')}`;
  const repeat = times === 1 ? '' : ` --repeat ${times}`;
  return commandLineFor(cluster, `send ${node} "${writeSendLine(commands)}"${repeat}`);
}
