/** Renders the summary of events: for each recent action, what followed and how it ended. */

import {
  delayText,
  type Episode,
  type EpisodeLine,
  episodesOf,
  timeOfDay,
  wrap,
} from '../../picture/index.ts';
import type { Scene } from '../scene.ts';
import { type Line, paintPlain } from '../terminal/paint.ts';
import { alert, oneLine, quiet, strong, tintTerms } from '../text/format.ts';

const timeColumns = '12:34:56'.length;
const gap = '  ';
const rowsPerLineMax = 3;
const linesKeptMin = 2;

/** Shows the latest episode, shortened if necessary, below as many earlier ones as fit. Those are dimmed. */
export function episodeLines(
  { view, isReadOnly, isGuided }: Scene,
  columns: number,
  rows: number,
): Line[] {
  const [latest, ...earlier] = episodesOf(view, !isReadOnly && !isGuided).toReversed();
  const lines = latest ? linesThatFit(latest, columns, rows) : [];
  for (const episode of earlier) {
    const room = rows - lines.length - 1;
    if (room < Math.min(2, episode.lines.length)) break;
    const added = linesThatFit(episode, columns, room);
    lines.unshift(...added.map((line) => [quiet(paintPlain(line))]), []);
  }
  return lines;
}

function linesThatFit({ at, lines }: Episode, columns: number, rows: number): Line[] {
  const kept = new Map<EpisodeLine, Line[]>();
  const important = lines
    .toSorted((a, b) => b.importance - a.importance)
    .slice(0, Math.max(0, rows));
  // A long line, such as the reason for a crash, may push out details, but not the cause and the outcome.
  let left = rows;
  for (const [rank, line] of important.entries()) {
    if (left <= 0) break;
    const reserved = Math.max(0, Math.min(important.length, linesKeptMin) - rank - 1);
    const time = line === lines[0] ? timeOfDay(at) : delayText(line.afterMs);
    const wrapped = wrapLine(line, time, columns, Math.min(left - reserved, rowsPerLineMax));
    kept.set(line, wrapped);
    left -= wrapped.length;
  }
  return lines.flatMap((line) => kept.get(line) ?? []);
}

function wrapLine(line: EpisodeLine, time: string, columns: number, rows: number): Line[] {
  return wrap(oneLine(line.text), columns - timeColumns - gap.length, rows).map((text, row) => {
    const start = quiet((row === 0 ? time : '').padStart(timeColumns) + gap);
    if (line.isAlert) return [start, alert(text)];
    const end = row === 0 ? line.emphasis.length : 0;
    return [start, strong(text.slice(0, end)), ...tintTerms(text.slice(end))];
  });
}
