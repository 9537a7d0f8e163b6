/** Converts a lesson's shell commands to the syntax of the command line in the terminal UI and the web page. */

import { type ClusterView, clientLineText, namesNode } from '../../core/control/index.ts';

/**
 * Converts a lesson's shell command to what the user types in the UI: `leto-cluster kill n1` becomes `:kill n1`. The
 * colon is the key that opens the UI's command line, which also accepts it as part of the text.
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
