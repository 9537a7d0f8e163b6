/**
 * Reads what is typed on the `:` line of the terminal UI and on the command line of the page: a verb such as
 * `kill n1`, or Redis commands such as `set a 1`, `n2> raft reads local; get a` and `5 x leader> incr a`.
 */

import { type ByteString, badOption } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import { resolveNodeOrLeader } from '../view/node-names.ts';
import { checkSupported } from '../view/support.ts';
import type { ClusterView } from '../view/view.ts';
import { isVerbLine } from './read-verb.ts';
import { readSendLine, shownSendLine } from './send-line.ts';

/** A parsed line of Redis commands, to be sent to one node over one connection. */
export interface ClientLine {
  readonly node: NodeId;
  /** True if the user gave the node's id. The leader and the selected node may change from one line to the next. */
  readonly isNodeFixed?: boolean;
  /** The line with its node made explicit, as in `n2> set a 1`. Parsing it again gives the same commands. */
  readonly text: string;
  /** The commands to send, with any repetition (`5 x`) expanded. */
  readonly commands: readonly (readonly ByteString[])[];
}

/** Matches an optional leading colon. Users may copy it from lessons, which print commands as `:kill n1`. */
const colon = /^\s*:?\s*/;
const program = /^leto-cluster\s+/;
const address = /^(?:(\d+)\s*x\s+)?([\w-]*)>\s*/;

/** Returns the typed subcommand, such as `kill n1`, or null if the line holds Redis commands instead. */
export function typedVerb(text: string): string | null {
  const line = text.replace(colon, '');
  return program.test(line) || isVerbLine(line) ? line.replace(program, '') : null;
}

/** True if the line starts with a target node, as in `n2> get a`. */
export function namesNode(text: string): boolean {
  return (address.exec(text.replace(colon, ''))?.[2] ?? '') !== '';
}

/**
 * Parses a line of Redis commands. They go to the node `selected` unless the line names another. A bare leading `>`
 * sends the line to the node even if its first word is also a leto-cluster subcommand.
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
  const isNodeFixed = name.toLowerCase() === node.toLowerCase();
  return { node, isNodeFixed, text: clientLineText(node, rest, times), commands };
}

/** Returns a typed line as a screen may show it: `n1> auth sesame` becomes `n1> auth (hidden)`. */
export function shownClientLine(text: string): string {
  const commands = text.replace(colon, '').replace(address, '');
  return text.slice(0, text.length - commands.length) + shownSendLine(commands);
}

function isGetOrSet([name = '', ...args]: readonly ByteString[]): boolean {
  return ['get 1', 'set 2'].includes(`${name.toLowerCase()} ${args.length}`);
}

/** Formats a line such as `5 x n1> incr a`. `commands` has the syntax of `leto-cluster send`. */
export function clientLineText(node: string, commands: string, times: number): string {
  return `${times === 1 ? '' : `${times} x `}${node}> ${commands}`;
}
