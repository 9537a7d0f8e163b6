/**
 * Decides which panels are visible at a terminal size and where. layout.ts distributes the rows;
 * app.tsx draws the result.
 */

import { clientLines } from '../panels/client-panel.js';
import { lessonTitle } from '../panels/lesson-lines.js';
import type { Panel } from '../panels/panel.js';
import {
  helpPanel,
  hintLine,
  historyPanel,
  panels,
  statusLine,
  titleLine,
} from '../panels/panels.js';
import { hasPanel, type PanelName, type Scene } from '../scene.js';
import { lessonPanels, type PlacedPanel } from './arrange-lesson.js';
import { allocateRows, type RowDemand, rowsFor, type Size } from './layout.js';

/** Panels stacked vertically. */
export interface PanelStack {
  readonly columns: number;
  readonly panels: readonly PlacedPanel[];
}

/** A horizontal strip of the screen, with panel stacks side by side. A screen is a vertical list of bands. */
export type Band = readonly PanelStack[];

/** The minimum terminal size at which all panels are shown. */
const wideSize: Size = { columns: 110, rows: 32 };

const all = Number.POSITIVE_INFINITY;

/** Returns the visible panels, from top to bottom, with their sizes. */
export function arrange(scene: Scene, size: Size): readonly Band[] {
  const rows = rowsFor(size);
  const { isHelpOpen, isZoomed, focus, entryHistory } = scene.ui;
  if (isHelpOpen) return oneStack(scene, size, [wholeScreen(helpPanel)]);
  if (entryHistory && isZoomed) return oneStack(scene, size, [wholeScreen(historyPanel)]);
  if (entryHistory) return oneStack(scene, size, historyPanels(scene, size));
  if (isZoomed) return oneStack(scene, size, [wholeScreen(panels[focus])]);
  if (scene.isGuided) return [[{ columns: size.columns, panels: lessonPanels(scene, rows) }]];
  const isWide = size.columns >= wideSize.columns && size.rows >= wideSize.rows;
  return isWide
    ? wideScreen(scene, { ...size, rows })
    : oneStack(scene, size, lowerPanels(scene, size));
}

export function isPanelShown(bands: readonly Band[], name: Panel['name']): boolean {
  return bands.flat().some((stack) => stack.panels.some(({ panel }) => panel.name === name));
}

/** True when a panel shows which node is selected. */
export function showsSelection(bands: readonly Band[]): boolean {
  const marking = ['nodes', 'log', 'keys', 'links', 'inspector'] as const;
  return marking.some((name) => isPanelShown(bands, name));
}

interface PanelDemand extends RowDemand {
  readonly panel: Panel;
}

function demandOf(panel: Panel, scene: Scene, columns: number): PanelDemand {
  return { panel, priority: panel.priority, heights: panel.heights(scene, columns) };
}

/** Returns a layout request that gives one panel all the free rows of the terminal. */
function wholeScreen(panel: Panel): PanelDemand {
  return { panel, priority: 4, heights: [1, all] };
}

function oneStack(scene: Scene, size: Size, demands: readonly PanelDemand[]): Band[] {
  const { columns } = size;
  const demand = (panel: Panel) => demandOf(panel, scene, columns);
  const whole = [
    demand(scene.isGuided ? lessonTitle : titleLine),
    ...demands,
    demand(statusLine),
    demand(hintLine),
  ];
  return [[stackOf(whole, columns, rowsFor(size))]];
}

function stackOf(demands: readonly PanelDemand[], columns: number, rows: number): PanelStack {
  const shares = allocateRows(rows, demands);
  const placed = demands.map(({ panel }, at) => ({ panel, rows: shares[at] ?? 0 }));
  return { columns, panels: placed.filter((one) => one.rows > 0) };
}

/** On a small terminal, the bottom panel gets this many rows before the Raft log panel gets any. */
const lowerRowsPreferred = 6;

/** The minimum height at which the events panel is shown below the client panel. */
const eventRowsMin = 3;

/**
 * Returns the bottom panel for a small terminal, normally the user's choice (`ui.lower`). While the cluster's clock is
 * stopped, the messages panel is shown instead, unless the chosen panel has the focus or is the client panel.
 */
function lowerPanel({ view, ui }: Scene): PanelName {
  const { focus, lower } = ui;
  return view.speed === 0 && focus !== lower && lower !== 'client' ? 'messages' : lower;
}

function lowerPanels(scene: Scene, size: Size): PanelDemand[] {
  const { focus } = scene.ui;
  const lower = lowerPanel(scene);
  const nodes = demandOf(panels.nodes, scene, size.columns);
  const below = (name: PanelName): PanelDemand => ({
    panel: panels[name],
    priority: 2,
    heights: [1, lowerRowsPreferred, all],
  });
  const heights = [0, ...panels.log.heights(scene, size.columns)];
  const log: PanelDemand = { panel: panels.log, priority: 1, heights };
  const lowest = lower === 'client' ? clientAndEvents(scene, size) : [below(lower)];
  const demands = [nodes, log, ...lowest];
  const isLogHidden = !isPanelShown(oneStack(scene, size, demands), 'log');
  return focus === 'log' && isLogHidden ? [nodes, below('log')] : demands;
}

/** Lays out the client panel, with the events panel below it if there is room for both. */
function clientAndEvents(scene: Scene, { columns }: Size): PanelDemand[] {
  const rows = clientLines(scene, columns, Number.POSITIVE_INFINITY).length;
  const heights = [1, Math.min(lowerRowsPreferred, rows), rows];
  return [
    { panel: panels.client, priority: 2, heights },
    { panel: panels.events, priority: 0, heights: [0, eventRowsMin, all] },
  ];
}

/**
 * The heights that the panel showing a log entry's history takes, one per layout round, while rows remain. 18 is
 * repeated so that the panel stops growing for one round, in which the nodes panel gets its rows.
 */
const historyHeights = [6, 9, 12, 15, 18, 18, all];

function historyPanels(scene: Scene, { columns }: Size): PanelDemand[] {
  const nodes = demandOf(panels.nodes, scene, columns);
  const late = historyHeights.slice(2).map(() => 0);
  return [
    { ...nodes, priority: 1, heights: [...late, Math.max(0, ...nodes.heights)] },
    demandOf(panels.log, scene, columns),
    { panel: historyPanel, priority: historyPanel.priority, heights: historyHeights },
  ];
}

const left: readonly PanelName[] = ['links', 'events'];
const right: readonly PanelName[] = ['messages', 'inspector', 'client'];

/** The possible heights, smallest first, of the two columns of panels in the lower part of a wide terminal. */
const bodyHeights = [3, 9, 15, 20, all];

function wideScreen(scene: Scene, { columns, rows }: Size): Band[] {
  const top = [titleLine, panels.nodes].map((panel) => demandOf(panel, scene, columns));
  const bottom = [statusLine, hintLine].map((panel) => demandOf(panel, scene, columns));
  const [lowest = 0, ...better] = panels.log.heights(scene, columns);
  const log: PanelDemand = {
    panel: panels.log,
    priority: 2,
    heights: [...bodyHeights.slice(better.length).map(() => lowest), ...better],
  };
  const body: RowDemand = { priority: 1, heights: bodyHeights };
  const shares = allocateRows(rows, [...top, log, body, ...bottom]);
  const share = (demand: PanelDemand, at: number): PlacedPanel => ({
    panel: demand.panel,
    rows: shares[at] ?? 0,
  });
  const upper = [...top, log].map(share);
  const lower = bottom.map((demand, at) => share(demand, at + upper.length + 1));
  return [
    [{ columns, panels: upper.filter((one) => one.rows > 0) }],
    twoColumns(scene, columns, shares[upper.length] ?? 0),
    [{ columns, panels: lower.filter((one) => one.rows > 0) }],
  ];
}

export const gapColumns = 1;

function twoColumns(scene: Scene, columns: number, rows: number): Band {
  const leftColumns = Math.floor((columns - gapColumns) / 2);
  const rightColumns = columns - gapColumns - leftColumns;
  return [column(scene, left, leftColumns, rows), column(scene, right, rightColumns, rows)];
}

/** The height limit of a panel that does not fill its column. The lower limit applies while time is stopped. */
const columnRowsMax = 8;
const stoppedTimeRowsMax = 3;

/**
 * Lays out one column of the wide screen. One panel grows to fill the spare rows: the most recently focused, or by
 * default the events panel (left column) or the first panel (right column).
 */
function column(
  scene: Scene,
  names: readonly PanelName[],
  columns: number,
  rows: number,
): PanelStack {
  const { lower } = scene.ui;
  const isTimeStopped = names === right && scene.view.speed === 0;
  const offered = names.filter((name) => hasPanel(scene.view, name));
  const usual = names === left ? 'events' : offered[0];
  const growingPanel = names.includes(lower) && lower !== 'links' ? lower : usual;
  const demands = offered.map((name): PanelDemand => {
    const panel = panels[name];
    const max = isTimeStopped && name !== lower ? stoppedTimeRowsMax : columnRowsMax;
    const best = Math.min(max, Math.max(1, ...panel.heights(scene, columns)));
    const heights = [Math.min(3, best), best, name === growingPanel ? all : best];
    return { panel, priority: name === lower ? 2 : 1, heights };
  });
  return stackOf(demands, columns, rows);
}
