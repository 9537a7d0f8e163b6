/** The shell commands that do the same as the actions of a lesson. action-runner.ts performs them. */

import {
  type ClusterView,
  clientLineText,
  commandLineFor,
  commandLineOf,
  writeSendLine,
} from '../../core/control/index.js';
import type { Action, CommandAction } from './lesson.js';

/** Returns the shell command with which a user performs the same action. */
export function shellCommandOf(action: Action, view: ClusterView): string {
  if (action.type === 'intent') return commandLineOf(action.intent, view.cluster);
  const port = view.nodes.find(({ id }) => id === action.node)?.respPort ?? null;
  return port === null ? lessonLine(action) : clientCommand(action, port, view.cluster);
}

/** What a typed line would read as a quote, an escape or the end of a command. */
const specialCharacter = /^['"]|[;\\]/g;

/** No shell reaches a simulated node, so what it is sent is written as it is typed on the page. */
function lessonLine({ node, commands, times }: CommandAction): string {
  return clientLineText(node, writeSendLine(commands, specialCharacter), times);
}

/** No shell reads anything special into such a word. */
const plainWord = /^[\p{L}\p{N}_][\p{L}\p{N}_:./-]*$/u;

/**
 * What redis-cli could do only with pipes or quotes, which differ between shells, goes through `send`. That also tells
 * the lesson the reply.
 */
function clientCommand(action: CommandAction, port: number, cluster: string): string {
  const { node, commands, times } = action;
  const [words = []] = commands;
  if (!action.mustBeHeard && commands.length === 1 && words.every((word) => plainWord.test(word)))
    return `redis-cli -p ${port}${times === 1 ? '' : ` -r ${times}`} ${words.join(' ')}`;
  const repeat = times === 1 ? '' : ` --repeat ${times}`;
  return commandLineFor(cluster, `send ${node} "${writeSendLine(commands)}"${repeat}`);
}
