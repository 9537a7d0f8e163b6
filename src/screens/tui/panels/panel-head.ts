import { type PanelName, panelNames, type UiState } from '../scene.js';
import type { Line } from '../terminal/paint.js';
import { headLine } from '../text/format.js';

/** Renders a panel's heading line with its shortcut digit and title, highlighted if the panel has the focus. */
export function panelHead(
  { focus }: UiState,
  name: PanelName,
  text: string,
  columns: number,
): Line {
  const number = panelNames.indexOf(name) + 1;
  const [first, ...rest] = headLine(`${focus === name ? '▶' : ' '}${number} ${text}`, columns);
  return focus === name && first
    ? [{ ...first, isHighlighted: true }, ...rest]
    : [first ?? { text: '' }, ...rest];
}
