/**
 * Decides how the UI responds to the mouse. A click only focuses a panel and selects the item under the pointer. It
 * never changes the cluster.
 */

import type { Band, PlacedPanel } from '../layout/arrange.ts';
import { focusOn } from '../layout/focus.ts';
import { scrollBy } from '../layout/scroll.ts';
import { pickNode } from '../panels/node-rows.ts';
import type { PanelCell } from '../panels/panel.ts';
import { hasNodeRows, panelNames, type Scene } from '../scene.ts';
import type { MouseInput } from '../terminal/input-parser.ts';
import { frameColumns, frameRows } from '../text/frame.ts';
import { type UiDecision, updateUi } from './ui-decision.ts';

const wheelLines = 3;

/** Decides what a mouse event does. The mouse is ignored while a prompt or the help is open. */
export function decideMouse(
  { type, column, row }: MouseInput,
  scene: Scene,
  bands: readonly Band[],
): UiDecision {
  const { ui, view } = scene;
  const cell = ui.prompt || ui.isHelpOpen ? null : panelAt(bands, column, row);
  const name = panelNames.find((one) => one === cell?.name);
  if (!cell || !name) return updateUi(ui, {});
  if (type === 'click') {
    const { panel, columns, rows } = cell;
    const line = hasNodeRows(name) ? panel.draw(scene, columns, rows).lines[cell.row] : [];
    return updateUi(focusOn(ui, name), { ...pickNode(view, line), ...panel.pick?.(scene, cell) });
  }
  const by = type === 'wheelUp' ? wheelLines : -wheelLines;
  const scrolls = name !== 'nodes' && name !== 'links';
  return updateUi(scrolls ? scrollBy(focusOn(ui, name), view, by) : ui, {});
}

/** Finds the panel at a position, counted from the first band, and the position within that panel's frame. */
function panelAt(
  bands: readonly Band[],
  column: number,
  row: number,
): (PlacedPanel & PanelCell) | null {
  let top = 0;
  for (const band of bands) {
    let left = 0;
    for (const placed of band) {
      if (row >= top && row < top + placed.rows && column < left + placed.columns) {
        return {
          ...placed,
          columns: placed.columns - frameColumns,
          rows: placed.rows - frameRows,
          column: column - left - frameColumns / 2,
          row: row - top - frameRows / 2,
        };
      }
      left += placed.columns;
    }
    top += band[0]?.rows ?? 0;
  }
  return null;
}
