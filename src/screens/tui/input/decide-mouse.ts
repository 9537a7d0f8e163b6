/**
 * Decides how the UI responds to the mouse. A click only chooses: a panel, and what is under the
 * pointer. It never acts on the cluster.
 */

import type { Band } from '../layout/arrange.js';
import { focusOn } from '../layout/focus.js';
import { scrollBy } from '../layout/scroll.js';
import { type PanelName, panelNames, type Scene } from '../scene.js';
import type { MouseInput } from '../terminal/input-parser.js';
import { panelAt } from './panel-at.js';
import { type UiDecision, updateUi } from './ui-decision.js';

/** The lines by which one turn of the wheel scrolls. */
const wheelLines = 3;

/** Returns the decision for the mouse on a screen with these panels. Prompts and the help ignore it. */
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

/** These panels show all of their rows. */
function hasNodeRows(name: PanelName): boolean {
  return name === 'nodes' || name === 'links';
}
