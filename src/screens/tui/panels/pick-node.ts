import type { ClusterView, NodeView } from '../../../core/control/index.js';
import { type Line, paintPlain } from '../terminal/paint.js';

/**
 * Returns the choice of the node whose row was clicked, in a panel with a row for each node. The lines
 * below a row that name no node belong to it.
 */
export function pickNode(
  view: ClusterView,
  lines: readonly Line[],
  row: number,
): { readonly selected?: NodeView['id'] } {
  for (let at = Math.min(row, lines.length - 1); at > 0; at -= 1) {
    const node = nodeOfLine(view, lines[at] ?? []);
    if (node) return { selected: node.id };
  }
  return {};
}

/** Returns the node with whose name a line begins. */
export function nodeOfLine({ nodes }: ClusterView, line: Line): NodeView | undefined {
  const name = /^[> ] (\w+) /.exec(paintPlain(line))?.[1];
  return nodes.find(({ id }) => id === name);
}
