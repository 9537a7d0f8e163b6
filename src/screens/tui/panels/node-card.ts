/** The card of one node. node-table.ts takes the place of the cards where they do not fit. */

import {
  type ClusterView,
  inEngineWords,
  isSupported,
  type NodeView,
} from '../../../core/control/index.ts';
import { type Scene, selectedNode } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { firstThatFits, lengthOf, portOf, quiet, spread, strong } from '../text/format.ts';
import { type Border, type Frame, frameColumns, frameRows } from '../text/frame.ts';
import { faultLine } from './node-faults.ts';
import { selectionMark } from './node-rows.ts';
import {
  activityLine,
  indexesOf,
  isDown,
  isLeading,
  isUrgent,
  roleSpan,
  termSpan,
} from './node-summary.ts';
import type { Panel } from './panel.ts';

/** The least room inside a card with two facts on a line, and inside one with a single fact on each. */
const wide = { columns: 20, rows: 3 };
const narrow = { columns: 12, rows: 4 };
/** The rows that a card gains in a larger terminal. */
const extraCardRows = { roomy: 1, tall: 3 };

/** Returns the heights that a card `columns` wide can use, all with the frame. Empty if its numbers would be cut. */
export function cardRows(view: ClusterView, columns: number): number[] {
  const inner = columns - frameColumns;
  if (view.nodes.some((node) => `▸${node.id}  ${portOf(node)}`.length > inner)) return [];
  const { roomy, tall } = extraCardRows;
  if (isWide(view, inner)) return [0, roomy, tall].map((extra) => wide.rows + frameRows + extra);
  const lengths = view.nodes.flatMap((node) => indexLines(view, node).map(lengthOf));
  if (inner < Math.max(narrow.columns, ...lengths)) return [];
  return [0, roomy].map((extra) => narrow.rows + frameRows + extra);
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
  const faults = faultLine(view, node, columns);
  const lines = [
    ...roleLines(view, node, columns, rows >= wide.rows + extraCardRows.tall),
    spread(last, commit, columns),
    activityLine(scene, node, columns),
  ];
  if (rows === wide.rows) return { lines, bottomLeft: faults };
  return { lines: [...lines, faults.length > 0 ? faults : voteLine(view, node, columns)] };
}

/** Renders the role and the term. The leader's fill the card's width, and three rows of a tall card. */
function roleLines(view: ClusterView, node: NodeView, columns: number, isTall: boolean): Line[] {
  const term = termSpan(node, inEngineWords(view, ' term '));
  const role = roleSpan(view, node, columns - term.text.length);
  const badge = ` ${role.text.trimEnd().padEnd(columns - 2 - term.text.length)}${term.text} `;
  const line = role.fill ? [{ ...role, text: badge }] : spread([role], [term], columns);
  const margin = [{ ...role, text: ' '.repeat(columns) }];
  return isTall ? [margin, line, margin] : [line];
}

function voteLine(view: ClusterView, { report }: NodeView, columns: number): Line {
  if (!report || !isSupported(view, 'raft')) return [];
  const vote = [quiet(report.votedFor ? `vote ${report.votedFor}` : 'no vote')];
  return firstThatFits(
    [spread(vote, [quiet(`  applied ${report.lastApplied}`)], columns), vote],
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
