/** The commands of a lesson as they are typed beside it, in the terminal UI and on the page. */

import { type ClusterView, clientLineText, namesNode } from '../../core/control/index.js';

/**
 * Returns how to type a command of actions.ts beside the lesson. The colon is the key that opens the command line,
 * which also takes it as part of the line.
 */
export function typedHere(command: string, { nodes }: ClusterView): string {
  const verb = /^leto-cluster (?:--name \S+ )?(.+)$/s.exec(command)?.[1];
  const [, name, sent, repeat = 1] =
    /^send (\w+) "(.+)"(?: --repeat (\d+))?$/.exec(verb ?? '') ?? [];
  if (name && sent) return `:${clientLineText(name, sent, Number(repeat))}`;
  const [, port, times = 1, words] = /^redis-cli -p (\d+) (?:-r (\d+) )?(.+)$/.exec(command) ?? [];
  if (verb !== undefined) return `:${verb}`;
  if (namesNode(command)) return `:${command}`;
  const node = nodes.find(({ respPort }) => respPort === Number(port));
  return node && words ? `:${clientLineText(node.id, words, Number(times))}` : `$ ${command}`;
}
