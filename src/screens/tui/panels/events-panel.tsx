/** The panel that lists cluster events, such as elections and crashes. event-runs.ts groups repeated events. */

import type { ReactNode } from 'react';
import type { ClusterEvent } from '../../../core/control/index.js';
import {
  type EventRun,
  eventRuns,
  placeOfRun,
  runWords,
  timeOfDay,
  wrap,
} from '../../picture/index.js';
import type { Scene, UiState } from '../scene.js';
import type { Line, Tone } from '../terminal/paint.js';
import { oneLine, tintTerms } from '../text/format.js';
import { Lines } from '../text/lines.js';
import type { Panel, PanelProps } from './panel.js';
import { panelHead } from './panel-head.js';

const linesPerEventMax = 3;

const tones: Partial<Record<ClusterEvent['event'], Tone>> = {
  becameLeader: 'strong',
  crashed: 'alert',
  killed: 'alert',
};

export const eventsPanel: Panel = {
  name: 'events',
  title: 'events',
  priority: 2,
  heights: () => [1, 3, Number.POSITIVE_INFINITY],
  Show: EventsPanel,
};

function EventsPanel({ scene, columns, rows }: PanelProps): ReactNode {
  return <Lines lines={eventLines(scene, columns, rows)} columns={columns} rows={rows} />;
}

/**
 * Renders the events panel: the events that match the user's filter, newest at the bottom. With only one row, it shows
 * the newest event and no heading.
 */
export function eventLines({ view, ui }: Scene, columns: number, rows: number): Line[] {
  const head = rows > 1 ? [panelHead(ui, 'events', headText(ui), columns)] : [];
  const linesMax = rows - head.length;
  const runs = eventRuns(view.events, ui.filter).sort(
    (a, b) => placeOfRun(a).order - placeOfRun(b).order,
  );
  const back = ui.scroll.events ?? 0;
  const end =
    back === 0
      ? runs.length
      : Math.max(countFittingRuns(runs, columns, linesMax), runs.length - back);
  const lines: Line[] = [];
  for (const run of runs.slice(Math.max(0, end - linesMax), end).reverse()) {
    const added = runLines(run, columns, Math.min(linesPerEventMax, linesMax));
    if (lines.length + added.length > linesMax) break;
    lines.unshift(...added);
  }
  return [...head, ...lines];
}

/** Returns how many events fill the panel when it is scrolled to the top. A group of repeats counts as one. */
function countFittingRuns(runs: readonly EventRun[], columns: number, linesMax: number): number {
  let left = linesMax;
  const beyond = runs.findIndex((run) => {
    left -= runLines(run, columns, Math.min(linesPerEventMax, linesMax)).length;
    return left < 0;
  });
  return beyond < 0 ? runs.length : beyond;
}

function headText({ filter, scroll }: UiState): string {
  const back = scroll.events ?? 0;
  const filtered = filter === '' ? '' : ` matching ${oneLine(filter)}`;
  return `events${filtered}${back > 0 ? `, ${back} back` : ''}`;
}

function runLines(run: EventRun, columns: number, linesMax: number): Line[] {
  const time = `${timeOfDay(placeOfRun(run).at)} `;
  const tone = tones[run.first.event];
  const text = wrap(textOf(run), columns - time.length, linesMax);
  return text.map((line, at) => {
    const prefix = { text: at === 0 ? time : ' '.repeat(time.length) };
    return [prefix, ...(tone ? [{ text: line, tone }] : tintTerms(line))];
  });
}

function textOf(run: EventRun): string {
  const { text, times } = runWords(run);
  return times === 1
    ? oneLine(text)
    : `${oneLine(text)} ×${times}, latest ${timeOfDay(run.last.at)}`;
}
