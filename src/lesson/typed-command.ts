/** The commands of a lesson as they are typed beside it, in the terminal UI and on the page. */

import type { ClusterView } from '../control/index.js';

/**
 * Returns how to type a shell command beside the lesson, where a line after `:` takes verbs and Redis
 * commands.
 */
export function typedHere(command: string, { cluster, nodes }: ClusterView): string {
  const verb = new RegExp(`^leto-cluster (?:--name ${cluster} )?(?!send )(.+)$`).exec(command)?.[1];
  if (verb !== undefined) return `:${verb}`;
  const [, port, words] = /^redis-cli -p (\d+) ([^-].*)$/.exec(command) ?? [];
  const node = nodes.find(({ respPort }) => respPort === Number(port));
  if (node && words !== undefined) return `:${words}   (at ${node.id})`;
  const [, simulated, line] = /^(n\d)> ([^;]+)$/.exec(command) ?? [];
  if (simulated !== undefined) return `:${line}   (at ${simulated})`;
  return /^(?:\d+ x )?n\d> /.test(command) ? command : `$ ${command}`;
}
