/** The panel of cluster events, such as elections and crashes: a summary, or the full list while it has the focus. */

import type { ClusterEvent } from '../../../core/control/index.ts';
import {
  type EventRun,
  eventRuns,
  placeOfRun,
  runWords,
  timeOfDay,
  wrap,
} from '../../picture/index.ts';
import { hasPanel, type PanelName, panelNames, type Scene, type UiState } from '../scene.ts';
import type { Line, Tone } from '../terminal/paint.ts';
import { keyHints, labelled, oneLine, quiet, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { episodeLines } from './episode-lines.ts';
import type { Panel } from './panel.ts';
import { visibleWholeItems } from './visible-items.ts';

const linesPerEventMax = 3;

const tones: Partial<Record<ClusterEvent['event'], Tone>> = {
  becameLeader: 'strong',
  crashed: 'alert',
  killed: 'alert',
};

export const eventsPanel: Panel = { draw };

function draw(scene: Scene, columns: number, rows: number): Frame {
  const { view, ui, look, shown } = scene;
  if (ui.focus === 'events' || ui.filter !== '' || look === 'events') {
    return { title: [strong(headText(ui))], lines: eventLines(scene, columns, rows) };
  }
  const closed = panelNames.filter(
    (name) => name === 'events' || (!shown.includes(name) && hasPanel(view, name)),
  );
  const hintsOf = (names: readonly PanelName[]) =>
    keyHints(names.map((name) => `[${panelNames.indexOf(name) + 1}] ${linkTexts[name] ?? name}`));
  const few = closed.filter((name) => name in linkTexts);
  return {
    title: [strong('Events')],
    // In a lesson, the digits may choose an answer instead.
    topRight: scene.isGuided ? [] : hintsOf(columns >= allLinksColumnsMin ? closed : few),
    lines: episodeLines(scene, columns, rows),
  };
}

/** The frame names the keys of the closed panels. A narrow one names only these. */
const linkTexts: Partial<Record<PanelName, string>> = { log: 'logs', events: 'all events' };
const allLinksColumnsMin = 100;

/** Renders the events that match the user's filter, newest at the bottom. */
function eventLines({ view, ui }: Scene, columns: number, linesMax: number): Line[] {
  const runs = eventRuns(view.events, ui.filter).sort(
    (a, b) => placeOfRun(a).order - placeOfRun(b).order,
  );
  const back = ui.scroll.events ?? 0;
  const end =
    back === 0
      ? runs.length
      : Math.max(countFittingRuns(runs, columns, linesMax), runs.length - back);
  const items = runs
    .slice(Math.max(0, end - linesMax), end)
    .map((run) => runLines(run, columns, linesMax));
  return visibleWholeItems(items, linesMax, 0);
}

/** Returns how many events fill the panel when it is scrolled to the top. A group of repeats counts as one. */
function countFittingRuns(runs: readonly EventRun[], columns: number, linesMax: number): number {
  let left = linesMax;
  const beyond = runs.findIndex((run) => {
    left -= runLines(run, columns, linesMax).length;
    return left < 0;
  });
  return beyond < 0 ? runs.length : beyond;
}

function headText({ filter, scroll }: UiState): string {
  const back = scroll.events ?? 0;
  const filtered = filter === '' ? '' : ` matching ${oneLine(filter)}`;
  return `All events${filtered}${back > 0 ? `, ${back} back` : ''}`;
}

function runLines(run: EventRun, columns: number, linesMax: number): Line[] {
  const time = `${timeOfDay(placeOfRun(run).at)}  `;
  const texts = wrap(textOf(run), columns - time.length, Math.min(linesPerEventMax, linesMax));
  return labelled(quiet(time), texts, tones[run.first.event]);
}

function textOf(run: EventRun): string {
  const { text, times } = runWords(run);
  return times === 1
    ? oneLine(text)
    : `${oneLine(text)} ×${times}, latest ${timeOfDay(run.last.at)}`;
}
