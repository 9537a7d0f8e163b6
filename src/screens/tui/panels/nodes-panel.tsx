/** The nodes panel: a table whose columns depend on the terminal width. A crashed node's row shows its error. */

import type { ReactNode } from 'react';
import {
  type Capability,
  isOutdated,
  isSupported,
  type NodeReport,
  type NodeView,
  nodeFaultTexts,
  type Supporting,
} from '../../../core/control/index.js';
import { phaseText, wrap } from '../../picture/index.js';
import { type Scene, selectedAt, selectedNode } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { bar } from '../text/bar.js';
import {
  addressOf,
  asSelectedLine,
  lengthOf,
  noValue,
  oneLine,
  portOf,
  stateWord,
} from '../text/format.js';
import { Lines } from '../text/lines.js';
import { durationText } from '../text/quantities.js';
import { type Column, tableThatFits } from '../text/table.js';
import type { Panel, PanelProps } from './panel.js';
import { panelHead } from './panel-head.js';
import { pickNode } from './pick-node.js';
import { visibleNodeRows } from './visible-items.js';

/** The maximum number of lines for the reason for a crash. A longer one is cut. */
const reasonLinesMax = 3;

export const nodesPanel: Panel = {
  name: 'nodes',
  title: 'nodes',
  priority: 4,
  heights: (scene, columns) => {
    const table = 1 + scene.view.nodes.length;
    // The layout hands out spare rows in rounds, moving each panel to its next listed height. Listing `table` twice
    // skips a round, so other panels grow before this one gets rows for long crash messages.
    return [table, table, nodeLines(scene, columns, reasonLinesMax).length];
  },
  Show: NodesPanel,
  pick: (scene, { columns, rows, row }) =>
    pickNode(scene.view, linesThatFit(scene, columns, rows), row),
};

function NodesPanel({ scene, columns, rows }: PanelProps): ReactNode {
  return <Lines lines={linesThatFit(scene, columns, rows)} columns={columns} rows={rows} />;
}

function linesThatFit(scene: Scene, columns: number, rows: number): Line[] {
  const whole = nodeLines(scene, columns, reasonLinesMax);
  if (whole.length <= rows) return whole;
  const [head = [], ...body] = nodeLines(scene, columns, 1);
  return [head, ...visibleNodeRows(body, selectedAt(scene), rows - 1)];
}

/** Returns the heading and one line per node. A crash message may take up to `reasonLines` lines. */
export function nodeLines(
  { view, ui, nowMs }: Scene,
  columns: number,
  reasonLines: number,
): Line[] {
  const selected = selectedNode(view, ui);
  const rows = view.nodes.map((node) => ({
    view,
    node,
    isSelected: node === selected,
    nowMs,
    faults: nodeFaultTexts(view, node.id),
  }));
  const hasFaults = rows.some((row) => row.faults.length > 0);
  const offered = (isSupported(view, 'raft') ? columnLayouts : redisLayouts).map((layout) =>
    layout.filter(({ needs }) => !needs || isSupported(view, needs)),
  );
  const layouts = hasFaults ? offered.flatMap(withFaults) : offered;
  const { head, body } = tableThatFits(layouts, rows, columns);
  const lines = rows.flatMap(({ node, isSelected }, at) => {
    const cells = body[at] ?? [];
    const nodeRows = showsReason(node) ? withReason(cells, node, columns, reasonLines) : [cells];
    return isSelected ? nodeRows.map((line) => asSelectedLine(line, columns)) : nodeRows;
  });
  return [panelHead(ui, 'nodes', head.slice(headIndent.length), columns), ...lines];
}

interface Row {
  readonly view: Supporting;
  readonly node: NodeView;
  readonly isSelected: boolean;
  readonly nowMs: number;
  readonly faults: readonly string[];
}

type NodeColumn = Column<Row> & { readonly needs?: Capability };

/** How many table columns (id and state) a crashed node's row shows before its error message. */
const columnsKeptWithReason = 2;

/** True if a node's row shows its error: the node is dead, or is unreachable and has no known status to show. */
function showsReason({ state, error, report }: NodeView): boolean {
  return error !== null && (state === 'dead' || (state === 'unreachable' && !report));
}

/** Renders the table row of a failed node: its id and state, then its error message in place of the other cells. */
function withReason(
  cells: Line,
  { state, error }: NodeView,
  columns: number,
  linesMax: number,
): Line[] {
  const kept = [...cells.slice(0, columnsKeptWithReason), { text: ' ' }];
  const indent = lengthOf(kept);
  const reason = wrap(
    `${state === 'dead' ? 'crashed: ' : ''}${oneLine(error ?? '')}`,
    columns - indent,
    linesMax,
  );
  return reason.map((text, at) => [
    ...(at === 0 ? kept : [{ text: ' '.repeat(indent) }]),
    { text, tone: 'alert' },
  ]);
}

/** Leaves room in the table header for the panel's focus marker and shortcut digit. */
const headIndent = '   ';

const id: NodeColumn = {
  title: `${headIndent}id`,
  columnsMin: 5,
  align: 'left',
  cell: ({ node, isSelected }) => ({ text: `${isSelected ? '>' : ' '} ${node.id}` }),
};

const state: NodeColumn = {
  title: 'state',
  columnsMin: 10,
  align: 'left',
  cell: ({ node }) => stateSpan(node),
};

const role: NodeColumn = {
  title: 'role',
  columnsMin: 14,
  align: 'left',
  cell: ({ node, view }) => roleSpan(node, view) ?? { text: noValue, tone: 'quiet' },
};

/** A merged column for narrow terminals: a node's Raft role while it runs, otherwise its state, such as dead. */
const roleOrState: NodeColumn = {
  title: 'role',
  columnsMin: 14,
  align: 'left',
  cell: ({ node, view }) =>
    node.state === 'running' ? (roleSpan(node, view) ?? stateSpan(node)) : stateSpan(node),
};

const term: NodeColumn = {
  title: 'term',
  columnsMin: 4,
  align: 'right',
  cell: ({ node }) => {
    const reported = reportedCell(node, ({ term }) => String(term));
    return node.report && !reported.tone ? { ...reported, term: node.report.term } : reported;
  },
};

/** The column that shows whom a node voted for. For a candidate, it shows the votes won and needed instead. */
const vote = reportColumn('vote', 6, 'left', ({ votedFor, votes }) =>
  votes ? `${votes.granted} of ${votes.needed}` : (votedFor ?? noValue),
);
const leader = reportColumn('leader', 6, 'left', ({ leader }) => leader ?? noValue);
const last = (width: number) =>
  reportColumn('last', width, 'right', (it) => String(it.lastLogIndex));
const commit = (width: number) =>
  reportColumn('commit', width, 'right', (it) => String(it.commitIndex));
const applied = (width: number) =>
  reportColumn('applied', width, 'right', (it) => String(it.lastApplied));
const snapshot: NodeColumn = {
  ...reportColumn('snapshot', 8, 'right', ({ snapshotIndex }) => String(snapshotIndex)),
  needs: 'snapshot',
};
const keys = reportColumn('keys', 7, 'right', (report) => String(report.keys));
const clients: NodeColumn = {
  ...reportColumn('clients', 7, 'right', (report) => String(report.clients)),
  needs: 'internals',
};

/** The column that shows, as a bar, the time left until a node's election timeout. */
const timer = (width: number): NodeColumn => ({
  title: 'timer',
  needs: 'messages',
  columnsMin: width,
  align: 'left',
  cell: ({ node: { state, report } }) => {
    if (!report?.electionTimer || state === 'dead') return { text: noValue, tone: 'quiet' };
    const { leftMs, timeoutMs } = report.electionTimer;
    return { text: bar(leftMs, timeoutMs, width) };
  },
});

const uptime: NodeColumn = {
  title: 'uptime',
  columnsMin: 10,
  align: 'left',
  cell: ({ node: { startedAtMs }, nowMs }) =>
    startedAtMs === null
      ? { text: noValue, tone: 'quiet' }
      : { text: durationText(Math.max(0, nowMs - startedAtMs)) },
};

const address: NodeColumn = {
  title: 'address',
  columnsMin: 14,
  align: 'left',
  cell: ({ node }) => ({ text: addressOf(node) }),
};

const port: NodeColumn = {
  title: 'port',
  columnsMin: 5,
  align: 'left',
  cell: ({ node }) => ({ text: portOf(node) }),
};

const faults: NodeColumn = {
  title: 'faults',
  columnsMin: 6,
  align: 'left',
  cell: ({ faults }) => ({ text: faults.join(', '), tone: 'alert' }),
};

const indexes = (width: number) => [last(width), commit(width), applied(width)];

/** The nodes table's layouts, widest first. Each must start with id and state, which a crashed node's row keeps. */
const columnLayouts: readonly (readonly NodeColumn[])[] = [
  [
    ...[id, state, role, leader, term, vote, timer(16), ...indexes(8)],
    ...[snapshot, keys, clients, uptime, address],
  ],
  [id, state, role, leader, term, vote, timer(10), ...indexes(7), snapshot, uptime, address],
  [id, state, role, leader, term, vote, timer(8), ...indexes(7), snapshot, address],
  [id, state, role, leader, term, vote, timer(8), ...indexes(6), snapshot, port],
  [id, roleOrState, leader, term, vote, timer(8), ...indexes(6), port],
  [id, roleOrState, term, vote, timer(6), ...indexes(6), port],
  [id, roleOrState, term, vote, ...indexes(6), port],
];

const epoch: NodeColumn = { ...term, title: 'epoch', columnsMin: 5 };
const master: NodeColumn = { ...leader, title: 'master' };
const offset: NodeColumn = { ...last(9), title: 'offset' };

const redisLayouts: readonly (readonly NodeColumn[])[] = [
  [id, state, role, master, epoch, offset, keys, uptime, address],
  [id, state, role, master, epoch, offset, keys, port],
  [id, roleOrState, master, epoch, offset, port],
];

/** Returns two ways to add the faults column to a table layout: appended, or replacing the address column. */
function withFaults(layout: readonly NodeColumn[]): readonly (readonly NodeColumn[])[] {
  return [
    [...layout, faults],
    [...layout.slice(0, -1), faults],
  ];
}

function reportColumn(
  title: string,
  columnsMin: number,
  align: NodeColumn['align'],
  textOf: (report: NodeReport) => string,
): NodeColumn {
  return { title, columnsMin, align, cell: ({ node }) => reportedCell(node, textOf) };
}

/** Renders a table cell from a node's last reported status, dimmed as stale if the node is dead or unreachable. */
function reportedCell({ state, report }: NodeView, textOf: (report: NodeReport) => string): Span {
  if (!report) return { text: noValue, tone: 'quiet' };
  return isOutdated({ state }) ? { text: textOf(report), tone: 'quiet' } : { text: textOf(report) };
}

function stateSpan({ state }: NodeView): Span {
  const text = stateWord(state);
  return state === 'running'
    ? { text }
    : { text, tone: isOutdated({ state }) ? 'alert' : 'strong' };
}

function roleSpan({ state, report }: NodeView, view: Supporting): Span | null {
  if (!report || isOutdated({ state }) || state === 'starting') return null;
  const text = phaseText(report.role, view);
  return report.role === 'follower' ? { text } : { text, tone: 'strong' };
}
