/** What the panels with one row for each node have in common: the start of a row, scrolling and clicks. */

import { type ClusterView, inEngineWords, type NodeView } from '../../../core/control/index.ts';
import { phaseGlyphs, phaseOf } from '../../picture/index.ts';
import { type Scene, selectedNode, type UiState } from '../scene.ts';
import { type Line, paintPlain, type Span } from '../terminal/paint.ts';
import { alert, quiet, spread, strong } from '../text/format.ts';
import { isDown, isLeading, roleSpan, termSpan } from './node-summary.ts';

export const selectionMark: Span = { text: '▸', tone: 'accent' };

const roleColumns = '△ pre-candidate'.length;
const termColumns = 3;

function idColumns({ nodes }: ClusterView): number {
  return Math.max(2, ...nodes.map(({ id }) => id.length));
}

function nodeName({ view, ui }: Scene, node: NodeView): Line {
  const text = `${node.id.padEnd(idColumns(view))} `;
  const mark = node === selectedNode(view, ui) ? selectionMark : { text: ' ' };
  return [mark, isLeading(view, node) ? strong(text) : { text }];
}

/** Renders a node's name and the symbol of its role. */
export function nodeWithGlyph(scene: Scene, node: NodeView): Line {
  const isDeposed = phaseOf(node) === 'leader' && !isLeading(scene.view, node);
  const text = isDeposed ? '☆' : phaseGlyphs[phaseOf(node)];
  const running = isLeading(scene.view, node) ? { ...termSpan(node), text } : quiet(text);
  return [...nodeName(scene, node), isDown(node) ? alert(text) : running];
}

/** Renders a node's name, role and term, in columns that `roleHeading` labels. */
export function nodeWithRole(scene: Scene, node: NodeView): Line {
  const role = roleSpan(scene.view, node, roleColumns);
  return [...nodeName(scene, node), ...spread([role], [termSpan(node)], roleColumns + termColumns)];
}

export function roleHeading({ view }: Scene, title: string): Line {
  const columns = idColumns(view) + 2 + roleColumns + termColumns;
  return spread([strong(title)], [quiet(inEngineWords(view, 'term'))], columns);
}

/** Renders the start of a node's row. It has the role and the term if no card on the screen shows them. */
export function rowStart(scene: Scene, node: NodeView): Line {
  return scene.shown.includes('nodes') ? nodeWithGlyph(scene, node) : nodeWithRole(scene, node);
}

/** Renders the title above rows that begin with `rowStart`. */
export function rowsTitle(scene: Scene, title: string): Line {
  return scene.shown.includes('nodes') ? [strong(title)] : roleHeading(scene, title);
}

/** Returns the node rows that fit, including the selected node's. A last line counts any rows left out. */
export function visibleNodeRows({ view, ui }: Scene, lines: readonly Line[], rows: number): Line[] {
  if (lines.length <= rows) return [...lines];
  const selectedAt = view.nodes.findIndex(({ id }) => id === ui.selected);
  const count = Math.max(1, rows - 1);
  const from = Math.max(0, selectedAt - count + 1);
  const more = [quiet(` and ${lines.length - count} more nodes; + zooms`)];
  return [...lines.slice(from, from + count), more].slice(0, Math.max(0, rows));
}

/** Selects the node whose name starts the clicked line, if any. */
export function pickNode({ nodes }: ClusterView, line: Line = []): Partial<UiState> {
  const node = nodes.find(({ id }) => paintPlain(line).startsWith(`${id} `, 1));
  return node ? { selected: node.id } : {};
}
