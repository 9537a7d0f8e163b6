/** The line that suggests what to try next, and names its key. */

import { keyOf } from '../../../core/control/index.ts';
import { type Suggestion, suggestionFor } from '../../picture/index.ts';
import { type Scene, selectedNode } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { firstThatFits, quiet, strong } from '../text/format.ts';

export function suggestionOf({ view, ui, isReadOnly, isGuided }: Scene): Suggestion | null {
  if (isReadOnly || isGuided || ui.isHelpOpen || ui.entryHistory) return null;
  return suggestionFor(view, {
    selected: selectedNode(view, ui),
    hasWritten: ui.isWriting || ui.writes.acknowledged > 0,
    hasOpenedEntry: ui.entry !== null,
    hasTypedCommand: ui.history.length > 0,
  });
}

export function suggestionLine(
  { view, ui }: Scene,
  { action, purpose, watch, example, node }: Suggestion,
  columns: number,
): Line {
  const select = node && node !== selectedNode(view, ui)?.id ? `select ${node} and ` : '';
  const start = [quiet('Next: '), { text: `${select}press ` }, strong(keyOf(action, 'cluster'))];
  const text = example ? `${purpose}, such as ${example}` : purpose;
  const endings = watch ? [`, and watch ${watch}.`, '.'] : ['.'];
  return firstThatFits(
    endings.map((end) => [...start, { text: ` to ${text}${end}` }]),
    columns,
  );
}
