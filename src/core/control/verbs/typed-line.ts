/**
 * Reads what is typed on the `:` line of the terminal UI and on the command line of the page: a verb such as
 * `kill n1`, or Redis commands such as `set a 1`, `n2> raft reads local; get a` and `5 x leader> incr a`.
 */

import { type ByteString, badOption } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import { resolveNodeOrLeader } from '../view/node-names.js';
import { checkSupported } from '../view/support.js';
import type { ClusterView } from '../view/view.js';
import { isVerbLine } from './read-verb.js';
import { readSendLine } from './send-line.js';

/** What one client sends to one node, on one connection. */
export interface ClientLine {
  readonly node: NodeId;
  /** The line with the name of its node, as in `n2> set a 1`. It reads as the same line again. */
  readonly text: string;
  /** With all repetitions. */
  readonly commands: readonly (readonly ByteString[])[];
}

/** Lessons show a colon in front of a line, for the key that opens the prompt. */
const colon = /^\s*:?\s*/;
const program = /^leto-cluster\s+/;
const address = /^(?:(\d+)\s*x\s+)?([\w-]*)>\s*/;

/** Returns the verb with its arguments, or null when the line is for a node. */
export function typedVerb(text: string): string | null {
  const line = text.replace(colon, '');
  return program.test(line) || isVerbLine(line) ? line.replace(program, '') : null;
}

/** True when the line begins with the node that it is for. */
export function namesNode(text: string): boolean {
  return (address.exec(text.replace(colon, ''))?.[2] ?? '') !== '';
}

/**
 * Reads a line that is not a verb. It goes to `selected` unless it names a node. A `>` alone in front sends
 * even the word of a verb.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_NO_SUCH_NODE
 */
export function readClientLine(text: string, selected: string, view: ClusterView): ClientLine {
  const line = text.replace(colon, '');
  const [head = '', count = '1', name = ''] = address.exec(line) ?? [];
  const times = Number(count);
  if (times === 0) throw badOption('send it at least once, as in: 5 x n1> incr a');
  const rest = line.slice(head.length).trimEnd();
  const commands = readSendLine(rest, times);
  checkSupported(view, commands.every(isGetOrSet) ? 'getAndSet' : 'allCommands');
  const node = resolveNodeOrLeader(view, name === '' ? selected : name);
  return { node, text: clientLineText(node, rest, times), commands };
}

function isGetOrSet([name = '', ...args]: readonly ByteString[]): boolean {
  return ['get 1', 'set 2'].includes(`${name.toLowerCase()} ${args.length}`);
}

/** Returns the line that sends commands, written as for `send`, to a node. */
export function clientLineText(node: string, commands: string, times: number): string {
  return `${times === 1 ? '' : `${times} x `}${node}> ${commands}`;
}
