/** Formats a lesson's actions as the equivalent shell commands. action-runner.ts performs the actions. */

import {
  type ClusterView,
  clientLineText,
  commandLineFor,
  commandLineOf,
  writeSendLine,
} from '../../core/control/index.ts';
import type { Action, CommandAction } from './lesson.ts';

/** Returns the shell command with which a user performs the same action. */
export function shellCommandOf(action: Action, view: ClusterView): string {
  if (action.type === 'intent') return commandLineOf(action.intent, view.cluster);
  const port = view.nodes.find(({ id }) => id === action.node)?.respPort ?? null;
  return port === null ? lessonLine(action) : clientCommand(action, port, view.cluster);
}

/** Characters that the page's command line would parse as a quote, an escape or a command separator. */
const specialCharacter = /^['"]|[;\\]/g;

/** Formats a command for the web page's command line. Used for simulated nodes, which have no port. */
function lessonLine({ node, commands, times }: CommandAction): string {
  return clientLineText(node, writeSendLine(commands, specialCharacter), times);
}

/** Matches words that need no quoting in any shell. */
const plainWord = /^[\p{L}\p{N}_][\p{L}\p{N}_:./-]*$/u;

/**
 * Formats a Redis command for the shell. Uses `leto-cluster send` instead of redis-cli if the lesson must see the
 * reply, or if redis-cli would need pipes or quotes, which differ between shells.
 */
function clientCommand(action: CommandAction, port: number, cluster: string): string {
  const { node, commands, times } = action;
  const [words = []] = commands;
  if (!action.needsReply && commands.length === 1 && words.every((word) => plainWord.test(word)))
    return `redis-cli -p ${port}${times === 1 ? '' : ` -r ${times}`} ${words.join(' ')}`;
  const repeat = times === 1 ? '' : ` --repeat ${times}`;
  return commandLineFor(cluster, `send ${node} "${writeSendLine(commands)}"${repeat}`);
}
