import type { ClusterView, NodeView } from '../../../core/control/index.js';
import { type Line, paintPlain } from '../terminal/paint.js';

/** Selects the node whose row was clicked. A line without a node name belongs to the nearest node above it. */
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

/** Returns the node whose name starts the line, if any. */
export function nodeOfLine({ nodes }: ClusterView, line: Line): NodeView | undefined {
  const name = /^[> ] (\w+) /.exec(paintPlain(line))?.[1];
  return nodes.find(({ id }) => id === name);
}
