/** Decides which panels are visible at a terminal size, and where. */

import type { ClusterView } from '../../../core/control/index.js';
import { cardRows, nodeCard } from '../panels/node-card.js';
import type { Panel } from '../panels/panel.js';
import { panels } from '../panels/panels.js';
import type { Scene, ShownName } from '../scene.js';
import { frameRows } from '../text/frame.js';
import { allocateRows, evenShares, type Size } from './layout.js';
import { listRows, lowerPanels, parts, rowRequests } from './row-requests.js';

export interface PlacedPanel extends Size {
  readonly name: ShownName;
  readonly panel: Panel;
}

/** A horizontal strip of the screen, with panels of equal height side by side. */
export type Band = readonly PlacedPanel[];

const lowerColumnsMin = 58;

/** Returns the bands that fill `size`, from top to bottom. */
export function arrange(scene: Scene, size: Size): Band[] {
  const { view, ui } = scene;
  const { columns } = size;
  if (size.rows <= frameRows) return [];
  if (ui.isHelpOpen) return [bandOf(['help'], size)];
  if (ui.isZoomed) return [bandOf([ui.entryHistory ? 'history' : ui.focus], size)];
  const grid = cardGrid(view, columns);
  const tableRows = view.nodes.length + frameRows;
  const cardHeights = grid ? [grid.bands * grid.rows, grid.bands * (grid.rows + 1)] : [];
  const nodeRows =
    grid?.bands === 1 ? cardHeights : [tableRows, ...cardHeights].sort((a, b) => a - b);
  const lower = lowerPanels(scene);
  const perBand = Math.floor(columns / lowerColumnsMin);
  const heights = allocateRows(
    size.rows,
    rowRequests(scene, nodeRows, Math.ceil(lower.length / perBand)),
  );
  const spare = [...heights.values()].reduce((left, rows) => left - rows, size.rows);
  const shown = parts.filter((part) => heights.has(part));
  return shown.flatMap((part) => {
    const rows = (heights.get(part) ?? 0) + (part === shown.at(-1) ? spare : 0);
    if (part === 'lower') return lowerBands(lower, perBand, { columns, rows });
    if (part === 'nodes' && grid && rows >= grid.bands * grid.rows)
      return cardBands(view, grid, { columns, rows });
    return [bandOf([part], { columns, rows })];
  });
}

function bandOf(names: readonly ShownName[], { columns, rows }: Size): Band {
  const widths = evenShares(columns, names.length);
  return names.map((name, at) => ({ name, panel: panels[name], columns: widths[at] ?? 0, rows }));
}

/** Tiles as many panels as fit. They keep a fixed order, so that a change of focus does not move them. */
function lowerBands(
  wanted: readonly ShownName[],
  perBand: number,
  { columns, rows }: Size,
): Band[] {
  const bandsMax = Math.max(1, Math.floor(rows / listRows.usual));
  const order = Object.keys(panels);
  const names = wanted
    .slice(0, bandsMax * perBand)
    .sort((a, b) => order.indexOf(a) - order.indexOf(b));
  return evenShares(rows, Math.ceil(names.length / perBand)).map((height, at) =>
    bandOf(names.slice(at * perBand, (at + 1) * perBand), { columns, rows: height }),
  );
}

interface CardGrid {
  readonly bands: number;
  readonly perBand: number;
  /** The least height of one card. */
  readonly rows: number;
}

/** A card is never wider than in a cluster of this size. */
const cardsPerBandMin = 3;
/** In a narrower terminal, two bands of cards are harder to read than the table. */
const twoBandsColumnsMin = 100;

function cardGrid(view: ClusterView, columns: number): CardGrid | null {
  if (view.nodes.length === 0) return null;
  for (const bands of columns >= twoBandsColumnsMin ? [1, 2] : [1]) {
    const perBand = Math.max(cardsPerBandMin, Math.ceil(view.nodes.length / bands));
    const rows = cardRows(view, Math.floor(columns / perBand));
    if (rows !== null) return { bands, perBand, rows };
  }
  return null;
}

function cardBands(view: ClusterView, { bands, perBand }: CardGrid, size: Size): Band[] {
  const widths = evenShares(size.columns, perBand);
  return evenShares(size.rows, bands).map((rows, band) =>
    view.nodes.slice(band * perBand, (band + 1) * perBand).map((node, at) => {
      return {
        name: 'nodes',
        panel: nodeCard(node, widths[0] ?? 0),
        columns: widths[at] ?? 0,
        rows,
      };
    }),
  );
}
