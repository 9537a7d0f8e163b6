/** Finds the panel at a cell of the screen, for the mouse. arrange.ts has placed the panels. */

import { type Band, gapColumns } from '../layout/arrange.js';
import type { Panel, PanelCell } from '../panels/panel.js';

interface PlacedCell extends PanelCell {
  readonly panel: Panel;
}

/** Returns the panel at a screen position, and the position within it. Null between and below the panels. */
export function panelAt(bands: readonly Band[], column: number, row: number): PlacedCell | null {
  let top = 0;
  for (const band of bands) {
    const heights = band.map(({ panels }) => panels.reduce((sum, { rows }) => sum + rows, 0));
    const height = Math.max(0, ...heights);
    if (row < top + height) return cellIn(band, column, row - top);
    top += height;
  }
  return null;
}

function cellIn(band: Band, column: number, row: number): PlacedCell | null {
  let left = 0;
  for (const { columns, panels } of band) {
    if (column >= left && column < left + columns) {
      let top = 0;
      for (const { panel, rows } of panels) {
        if (row < top + rows)
          return { panel, columns, rows, column: column - left, row: row - top };
        top += rows;
      }
    }
    left += columns + gapColumns;
  }
  return null;
}
