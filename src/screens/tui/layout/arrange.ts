/** Decides which panels are visible at a terminal size, and where. */

import type { ClusterView } from '../../../core/control/index.ts';
import { cardRows, nodeCard } from '../panels/node-card.ts';
import type { Panel } from '../panels/panel.ts';
import { panels } from '../panels/panels.ts';
import type { Scene, ShownName } from '../scene.ts';
import { frameRows } from '../text/frame.ts';
import { allocateRows, evenShares, type Size } from './layout.ts';
import { lowerPanels, parts, rowRequests, rowsNeeded } from './row-requests.ts';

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
  const cardHeights = grid?.heights.map((rows) => grid.bands * rows) ?? [];
  const nodeRows =
    grid?.bands === 1 ? cardHeights : [tableRows, ...cardHeights].sort((a, b) => a - b);
  const lower = lowerPanels(scene);
  const heights = allocateRows(
    size.rows,
    rowRequests(scene, nodeRows, heightOf(tiled(scene, lower, columns))),
  );
  const spare = [...heights.values()].reduce((left, rows) => left - rows, size.rows);
  const shown = parts.filter((part) => heights.has(part));
  return shown.flatMap((part) => {
    const rows = (heights.get(part) ?? 0) + (part === shown.at(-1) ? spare : 0);
    if (part === 'lower') return lowerBands(scene, lower, { columns, rows });
    if (part === 'nodes' && grid && rows >= Math.min(...cardHeights))
      return cardBands(view, grid, { columns, rows });
    return [bandOf([part], { columns, rows })];
  });
}

function bandOf(names: readonly ShownName[], { columns, rows }: Size): Band {
  const widths = evenShares(columns, names.length);
  return names.map((name, at) => ({ name, panel: panels[name], columns: widths[at] ?? 0, rows }));
}

/** Tiles the most important of the lower panels, as many as get the rows that they need. */
function lowerBands(scene: Scene, wanted: readonly ShownName[], size: Size): Band[] {
  const tiles = tiled(scene, wanted, size.columns);
  const spare = size.rows - heightOf(tiles);
  if (spare < 0 && tiles.length > 1) return lowerBands(scene, wanted.slice(0, -1), size);
  const shares = evenShares(spare, tiles.length);
  return tiles.map((band, at) =>
    band.map((placed) => ({ ...placed, rows: placed.rows + (shares[at] ?? 0) })),
  );
}

/** Puts panels into bands at their least height. They keep a fixed order, so a change of focus does not move them. */
function tiled(scene: Scene, wanted: readonly ShownName[], columns: number): Band[] {
  const perBand = Math.floor(columns / lowerColumnsMin);
  const order = Object.keys(panels);
  const sorted = wanted.toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
  return Array.from({ length: Math.ceil(sorted.length / perBand) }, (_, at) => {
    const names = sorted.slice(at * perBand, (at + 1) * perBand);
    return bandOf(names, {
      columns,
      rows: Math.max(...names.map((name) => rowsNeeded(scene, name))),
    });
  });
}

function heightOf(bands: readonly Band[]): number {
  return bands.reduce((sum, [first]) => sum + (first?.rows ?? 0), 0);
}

interface CardGrid {
  readonly bands: number;
  readonly perBand: number;
  /** The heights that one card can use, smallest first. */
  readonly heights: readonly number[];
}

/** A card is never wider than in a cluster of this size. */
const cardsPerBandMin = 3;
/** In a narrower terminal, two bands of cards are harder to read than the table. */
const twoBandsColumnsMin = 100;

function cardGrid(view: ClusterView, columns: number): CardGrid | null {
  if (view.nodes.length === 0) return null;
  for (const bands of columns >= twoBandsColumnsMin ? [1, 2] : [1]) {
    const perBand = Math.max(cardsPerBandMin, Math.ceil(view.nodes.length / bands));
    const heights = cardRows(view, Math.floor(columns / perBand));
    if (heights.length > 0) return { bands, perBand, heights };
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
