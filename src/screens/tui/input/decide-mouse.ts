/**
 * Decides how the UI responds to the mouse. A click only focuses a panel and selects the item under the pointer. It
 * never changes the cluster.
 */

import { type Band, gapColumns } from '../layout/arrange.js';
import { focusOn } from '../layout/focus.js';
import { scrollBy } from '../layout/scroll.js';
import type { Panel, PanelCell } from '../panels/panel.js';
import { type PanelName, panelNames, type Scene } from '../scene.js';
import type { MouseInput } from '../terminal/input-parser.js';
import { type UiDecision, updateUi } from './ui-decision.js';

const wheelLines = 3;

/** Decides what a mouse event does. The mouse is ignored while a prompt or the help is open. */
export function decideMouse(
  { type, column, row }: MouseInput,
  scene: Scene,
  bands: readonly Band[],
): UiDecision {
  const { ui, view } = scene;
  const cell = ui.prompt || ui.isHelpOpen ? null : panelAt(bands, column, row);
  const name = panelNames.find((one) => one === cell?.panel.name);
  if (!cell || !name) return updateUi(ui, {});
  if (type === 'click') {
    return updateUi(focusOn(ui, name), cell.panel.pick?.(scene, cell) ?? {});
  }
  const by = type === 'wheelUp' ? wheelLines : -wheelLines;
  return updateUi(hasNodeRows(name) ? ui : scrollBy(focusOn(ui, name), view, by), {});
}

/** True for the panels that have one row per node and do not scroll. */
function hasNodeRows(name: PanelName): boolean {
  return name === 'nodes' || name === 'links';
}

interface PlacedCell extends PanelCell {
  readonly panel: Panel;
}

function panelAt(bands: readonly Band[], column: number, row: number): PlacedCell | null {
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
