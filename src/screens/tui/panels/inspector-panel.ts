/**
 * The inspector panel, which shows the selected node in detail. inspector-facts.ts formats the node's state, and
 * input/inspector.ts fetches its keys and log output.
 */

import { type Capabilities, isSupported, type NodeView } from '../../../core/control/index.ts';
import { cut, pluralize, widthOf } from '../../picture/index.ts';
import { type Inspection, type Scene, selectedNode } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { cutLine, headLine, oneLine, quiet, spread, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { factLines } from './inspector-facts.ts';
import type { Panel } from './panel.ts';
import { scrollLabel, visibleItems } from './visible-items.ts';

export const inspectorPanel: Panel = { draw };

/** The minimum width at which a node's keys are shown beside its state instead of below it. */
const columnsForTwo = 100;

/** Renders the inspector panel: the selected node's state, its keys and its latest log output. */
function draw(scene: Scene, columns: number, rows: number): Frame {
  const { view, ui } = scene;
  const node = selectedNode(view, ui);
  const back = ui.scroll.inspector ?? 0;
  const title = [strong(`Inspector: ${node?.id ?? 'no node'}${scrollLabel(back, 'lines')}`)];
  if (!node) return { title, lines: [] };
  const inspection = ui.inspection?.node === node.id ? ui.inspection : null;
  const inspected = { view, node, inspection, back, nowMs: scene.nowMs };
  const arrange = columns < columnsForTwo || !isSupported(view, 'keys') ? stacked : sideBySide;
  return { title, lines: arrange(inspected, columns, rows).slice(0, rows) };
}

interface InspectedNode {
  readonly view: Capabilities;
  readonly node: NodeView;
  readonly inspection: Inspection | null;
  readonly back: number;
  readonly nowMs: number;
}

/** The space reserved for a node's keys and log output: 6 rows or 40% of the panel, whichever is less. */
const rowsBelowFactsMin = 6;
const shareBelowFactsMin = 0.4;

/** The minimum height of the inspector's list of keys or log output: a heading and one line. */
const sectionRowsMin = 2;

/** The narrow layout: node state, then keys, then log output. The last two share the remaining rows. */
function stacked(inspected: InspectedNode, columns: number, rows: number): Line[] {
  const { view, node, inspection, nowMs } = inspected;
  const all = factLines(node, nowMs, columns, view);
  if (!isSupported(view, 'keys'))
    return [...all, ...ownLogLines(inspected, columns, rows - all.length)];
  const facts = all.slice(0, factRowsMax(rows));
  const left = rows - facts.length;
  const half = Math.floor(left / 2);
  const lineRows = 1 + (inspection?.lines.length ?? 0);
  const share = Math.max(half, left - lineRows);
  // If the keys and the log output do not both fit, show the log, unless the user is filtering keys by prefix.
  const scarce = inspection?.prefix ? left : 0;
  const room = share < sectionRowsMin ? scarce : share;
  const keyRows = Math.min(keyRowsWanted(inspection), room);
  return [
    ...facts,
    ...keyLines(inspected, columns, keyRows),
    ...ownLogLines(inspected, columns, left - keyRows),
  ];
}

function factRowsMax(rows: number): number {
  return rows - Math.min(rowsBelowFactsMin, Math.ceil(rows * shareBelowFactsMin));
}

const gap = ' │ ';

/** The wide layout: node state and keys side by side, and the long log lines at full width below them. */
function sideBySide(inspected: InspectedNode, columns: number, rows: number): Line[] {
  const { view, node, inspection, nowMs } = inspected;
  const width = Math.floor((columns - gap.length) / 2);
  const facts = factLines(node, nowMs, width, view);
  const preferred = Math.max(facts.length, Math.floor(rows / 2));
  const upper = Math.min(
    factRowsMax(rows),
    preferred,
    Math.max(facts.length, keyRowsWanted(inspection)),
  );
  const keys = keyLines(inspected, columns - width - gap.length, upper);
  const both = Array.from({ length: upper }, (_, at): Line => {
    const left = spread(cutLine(facts[at] ?? [], width), [], width);
    return [...left, { text: gap, tone: 'faint' }, ...(keys[at] ?? [])];
  });
  return [...both, ...ownLogLines(inspected, columns, rows - upper)];
}

function keyRowsWanted(inspection: Inspection | null): number {
  return 1 + Math.max(1, inspection?.keys?.pairs.length ?? 0);
}

function keyLines({ node, inspection }: InspectedNode, columns: number, rows: number): Line[] {
  if (rows < 1) return [];
  const keys = inspection?.keys ?? null;
  const prefix = oneLine(inspection?.prefix ?? '');
  const count = keys ? pluralize(keys.count, 'key') : 'keys';
  const title = cut(prefix === '' ? count : `${count} with prefix ${prefix}`, columns - 2);
  const lines = (keys?.pairs ?? []).map((pair) => pairLine(pair, columns));
  const hint: Line = [quiet(keys ? 'none' : unknownKeys(node))];
  return [headLine(title, columns), ...(lines.length > 0 ? lines : [hint])].slice(0, rows);
}

function unknownKeys({ id, state }: NodeView): string {
  return state === 'running'
    ? `${id} has not answered yet`
    : `${id} is ${state}: its keys cannot be read`;
}

type Pair = NonNullable<Inspection['keys']>['pairs'][number];

/** Renders `key = value`, truncating the key so that the value gets at least half of the line. */
function pairLine({ key, value }: Pair, columns: number): Line {
  const name = cut(oneLine(key), Math.floor(columns / 2) - 3);
  const text = cut(oneLine(value), columns - widthOf(name) - 3);
  return [strong(name), quiet(' = '), { text }];
}

function ownLogLines(
  { view, node, inspection, back }: InspectedNode,
  columns: number,
  rows: number,
): Line[] {
  if (rows < 1 || !isSupported(view, 'lines')) return [];
  const lines = visibleItems(inspection?.lines ?? [], rows - 1, back);
  const body = lines.map((line): Line => [{ text: cut(oneLine(line), columns) }]);
  const verb = isSupported(view, 'shell') ? ` (leto-cluster logs ${node.id})` : '';
  return [headLine(`log lines${verb}`, columns), ...body];
}
