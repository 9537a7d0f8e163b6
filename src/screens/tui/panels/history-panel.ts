/** The panel below the log that shows what happened to one entry. core/control/why builds that history. */

import type { EntryHistory, EntryLifecycle } from '../../../core/control/index.ts';
import { exactTimeOfDay, wrap } from '../../picture/index.ts';
import type { Scene } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { labelled, oneLine, quiet, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import type { Panel } from './panel.ts';
import { scrolledLines } from './visible-items.ts';

export const historyPanel: Panel = { draw };

/** The maximum number of lines per sentence. The rest is truncated. */
const linesPerTextMax = 6;

/** Returns the lines of the panel at its current scroll position. */
function draw({ ui }: Scene, columns: number, rows: number): Frame {
  const { entry, entryHistory } = ui;
  const result = entryHistory?.result;
  const lines = result ? linesOf(result, columns) : [[{ text: 'asking the nodes ...' }]];
  return {
    title: [strong(`History of entry ${entry}`)],
    ...scrolledLines(lines, entryHistory?.top ?? 0, rows),
  };
}

function linesOf({ entries, note }: EntryHistory, columns: number): Line[] {
  const notes = note === null ? [] : textLines(note, '', columns);
  return [...entries.flatMap((entry) => entryLines(entry, columns)), ...notes];
}

function entryLines({ title, fate, steps, because }: EntryLifecycle, columns: number): Line[] {
  const tone = fate === 'dropped' || fate === 'lost' ? 'alert' : 'strong';
  return [
    ...wrap(oneLine(title), columns, linesPerTextMax).map((text): Line => [{ text, tone }]),
    ...textLines(because, '', columns),
    ...steps.flatMap(({ at, text }) =>
      textLines(text, at === null ? '' : `${exactTimeOfDay(at)} `, columns),
    ),
  ];
}

function textLines(text: string, time: string, columns: number): Line[] {
  const texts = wrap(oneLine(text), columns - time.length, linesPerTextMax);
  return labelled(quiet(time), texts);
}
