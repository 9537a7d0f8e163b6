/** The card of one node. node-table.ts takes the place of the cards where they do not fit. */

import {
  type ClusterView,
  inEngineWords,
  isSupported,
  type NodeView,
} from '../../../core/control/index.js';
import { type Scene, selectedNode } from '../scene.js';
import { type Line, paintPlain } from '../terminal/paint.js';
import { cutLine, firstThatFits, lengthOf, portOf, quiet, spread, strong } from '../text/format.js';
import { type Border, type Frame, frameColumns, frameRows } from '../text/frame.js';
import { selectionMark } from './node-rows.js';
import {
  activityLine,
  faultLine,
  indexesOf,
  isDown,
  isLeading,
  isUrgent,
  roleSpan,
  termSpan,
} from './node-summary.js';
import type { Panel } from './panel.js';

/** The least room inside a card with two facts on a line, and inside one with a single fact on each. */
const wide = { columns: 20, rows: 3 };
const narrow = { columns: 12, rows: 4 };

/** Returns the height of a card that is `columns` wide, both with the frame. Null if its numbers would be cut. */
export function cardRows(view: ClusterView, columns: number): number | null {
  const inner = columns - frameColumns;
  if (isWide(view, inner)) return wide.rows + frameRows;
  const lengths = view.nodes.flatMap((node) => indexLines(view, node).map(lengthOf));
  return inner >= Math.max(narrow.columns, ...lengths) ? narrow.rows + frameRows : null;
}

function isWide(view: ClusterView, columns: number): boolean {
  const lengths = view.nodes.map((node) => lengthOf(indexLines(view, node).flat()) + 1);
  return columns >= Math.max(wide.columns, ...lengths);
}

/** `narrowest` is the width of the narrowest card beside this one, which decides the layout of them all. */
export function nodeCard(node: NodeView, narrowest: number): Panel {
  return {
    draw: (scene, columns, rows) => {
      const { view, ui } = scene;
      const mark = node === selectedNode(view, ui) ? [selectionMark] : [];
      return {
        title: [...mark, strong(node.id)],
        topRight: [quiet(portOf(node))],
        border: borderOf(view, node),
        ...(isWide(view, narrowest - frameColumns) ? wideBody : narrowBody)(
          scene,
          node,
          columns,
          rows,
        ),
      };
    },
    pick: () => ({ selected: node.id }),
  };
}

function borderOf(view: ClusterView, node: NodeView): Border {
  if (isDown(node)) return { shape: 'dashed', tone: 'alert' };
  const term = node.report?.term ?? 0;
  if (isLeading(view, node)) return { shape: 'heavy', term };
  return node.report?.role === 'candidate'
    ? { shape: 'thin', term }
    : { shape: 'thin', tone: 'faint' };
}

type Body = Omit<Frame, 'title'>;

function wideBody(scene: Scene, node: NodeView, columns: number, rows: number): Body {
  const { view } = scene;
  const [last = [], commit = []] = indexLines(view, node);
  const term = termSpan(node, inEngineWords(view, ' term '));
  const role = cutLine([roleSpan(view, node)], columns - term.text.length);
  const head = spread(role, [term], columns);
  return {
    lines: [
      isLeading(view, node) ? [{ ...role[0], text: paintPlain(head) }] : head,
      spread(last, commit, columns),
      ...(rows > wide.rows ? [voteLine(view, node, columns)] : []),
      activityLine(scene, node, columns),
    ],
    bottomLeft: faultLine(view, node, columns),
  };
}

function voteLine(view: ClusterView, { report }: NodeView, columns: number): Line {
  if (!report || !isSupported(view, 'raft')) return [];
  const vote = [quiet(report.votedFor ? `voted for ${report.votedFor}` : 'has not voted')];
  return firstThatFits(
    [spread(vote, [quiet(` applied ${report.lastApplied}`)], columns), vote],
    columns,
  );
}

function narrowBody(scene: Scene, node: NodeView, columns: number, rows: number): Body {
  const { view } = scene;
  const faults = faultLine(view, node, columns);
  const activity = activityLine(scene, node, columns);
  const hasActivity = rows > narrow.rows || faults.length === 0 || isUrgent(node);
  return {
    lines: [
      [roleSpan(view, node, columns)],
      ...indexesOf(view, node).map(([label, value]) => spread([quiet(label)], [value], columns)),
      ...(hasActivity ? [activity] : []),
      faults,
    ].slice(0, rows),
    bottomRight: [termSpan(node, inEngineWords(view, 'term '))],
  };
}

function indexLines(view: ClusterView, node: NodeView): Line[] {
  return indexesOf(view, node).map(([label, value]) => [quiet(`${label} `), value]);
}
