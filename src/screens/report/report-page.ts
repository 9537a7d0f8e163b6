/** Builds the HTML report of a recorded run: statistics, figures and events. src/screens/picture draws the figures. */

import { clockText, type EntryHistory, type EntryLifecycle } from '../../core/control/index.ts';
import { isFaultOrLoss, roleTimeline, spaceTimeFigure, termStyle } from '../picture/index.ts';
import { figureHtml, joined, Markup, markup } from './html.ts';
import { reportStyle } from './report-style.ts';
import { type RunStatistics, runStatisticsOf } from './run-statistics.ts';
import type { RunSummary } from './summary.ts';

/** The report lists at most this many events: half from the start of the recording, and half from its end. */
export const eventsListedMax = 2000;
/** The report's space-time diagram (each node's events over time) shows at most this many events. */
const columnsMax = 1000;
/** The width of the timeline figure in pixels, which matches that of the report's text. */
const timelineWidth = 1080;

/** Returns the HTML page. It is self-contained: it loads nothing and runs no script. */
export function reportPage(recorded: RunSummary): string {
  const summary = withoutFolders(recorded);
  const name = summary.cluster;
  return markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${name}: a run of ${clockText(summary.durationMs)}</title>
<style>${new Markup(termStyle + reportStyle)}</style>
</head>
<body>
<main>
<h1>Cluster ${name}</h1>
<p class="quiet">A run recorded by leto-cluster, starting at ${summary.startedAt}. Times are relative to that start.</p>
${missedNote(summary)}
${statisticsList(runStatisticsOf(summary))}
<h2>Timeline</h2>
${timelineHtml(summary)}
<h2>Space and time</h2>
<p class="quiet">Each line is a node and each mark an event, in their order. Arrows are the messages that caused them.</p>
${spaceTimeHtml(summary)}
${entryHistoriesHtml(summary.dropped, summary.startedAt)}
<h2>Events</h2>
${eventsTable(summary)}
</main>
</body>
</html>
`.source;
}

function withoutFolders(summary: RunSummary): RunSummary {
  const events = summary.events.map(({ t, event }) => ({
    t,
    event: { ...event, text: summary.paths.hideInText(event.text) },
  }));
  return { ...summary, events };
}

function timelineHtml(summary: RunSummary): Markup {
  const axis = { fromMs: 0, toMs: summary.durationMs, width: timelineWidth, timeText: preciseText };
  return figureHtml(roleTimeline(summary, axis));
}

/** The diagram begins with the first fault, because a page without scripts cannot scroll there. */
function spaceTimeHtml({ lanes, events, startedAt }: RunSummary): Markup {
  const ids = lanes.map(({ node }) => node);
  const all = events.map(({ event }) => event);
  const options = { columnsMax, timeText: (at: string) => timeSince(startedAt, at) };
  const from = all.find(isFaultOrLoss);
  if (!from) return figureHtml(spaceTimeFigure(ids, all, options));
  const main = figureHtml(spaceTimeFigure(ids, all, { ...options, from }));
  const before = spaceTimeFigure(ids, all.slice(0, all.indexOf(from)), options);
  if (!before.drawing.parts.some(({ kind }) => kind.startsWith('event'))) return main;
  return markup`${main}\n<details><summary>Before the first fault</summary>${figureHtml(before)}</details>`;
}

function missedNote({ missed: { messages, changes } }: RunSummary): Markup {
  if (changes !== 0)
    return markup`<p class="alert">${changes} changes are missing because the disk was too slow.</p>`;
  if (messages === 0) return markup``;
  return markup`<p class="quiet">Some messages are missing because the disk was too slow.</p>`;
}

function statisticsList(statistics: RunStatistics): Markup {
  const { terms, leaders, firstLeaderMs } = statistics;
  const names = leaders.map(({ node, ms }) => markup`${node} <small>${preciseText(ms)}</small>`);
  const first = !firstLeaderMs ? '' : `, first leader after ${preciseText(firstLeaderMs)}`;
  const rows: readonly (readonly [string, Markup | string])[] = [
    ['Duration', preciseText(statistics.durationMs)],
    ['Terms', markup`${terms.length} <small>${termsText(terms)}</small>`],
    ['Leaders, and time as leader', names.length > 0 ? joined(names, ', ') : 'none'],
    [
      'Elections won',
      markup`${statistics.electionsWon} <small>of ${statistics.campaigns} campaigns</small>`,
    ],
    [
      'Longest time without a leader',
      markup`${preciseText(statistics.leaderlessMsMax)} <small>${preciseText(statistics.leaderlessMs)} in total${first}</small>`,
    ],
    ['Entries committed', String(statistics.commits)],
  ];
  const items = rows.map(([term, value]) => markup`<div><dt>${term}</dt><dd>${value}</dd></div>`);
  return markup`<dl>${joined(items)}</dl>`;
}

function termsText(terms: readonly number[]): string {
  const [first] = terms;
  if (first === undefined) return '';
  return terms.length === 1 ? `term ${first}` : `${first} to ${terms.at(-1)}`;
}

function eventsTable({ events }: RunSummary): Markup {
  const hidden = events.length - eventsListedMax;
  const rows = events.map(({ t, event }) => eventRow(t, event.node ?? '', event.text));
  const gap = markup`<tr><td></td><td></td><td class="quiet">${hidden} more events are not shown</td></tr>`;
  if (hidden > 0) rows.splice(eventsListedMax / 2, hidden, gap);
  return markup`<table><thead><tr><th>Time</th><th>Node</th><th>Event</th></tr></thead><tbody>
${joined(rows)}
</tbody></table>`;
}

function eventRow(t: number, node: string, text: string): Markup {
  return markup`<tr><td>${preciseText(t)}</td><td>${node}</td><td>${text}</td></tr>`;
}

/** The report shows the histories of dropped entries for at most this many log indexes. */
const historiesShownMax = 100;

function entryHistoriesHtml(dropped: readonly EntryHistory[], startedAt: string): Markup {
  if (dropped.length === 0) return markup``;
  const histories = dropped.slice(0, historiesShownMax).flatMap(({ entries }) => entries);
  const more = dropped.length - historiesShownMax;
  const rest = more > 0 ? markup`<p class="quiet">${more} more are not shown.</p>` : '';
  return markup`<h2>Dropped entries</h2>\n${joined(histories.map((entry) => entryHistoryHtml(entry, startedAt)))}${rest}`;
}

function entryHistoryHtml(
  { title, fate, steps, because }: EntryLifecycle,
  startedAt: string,
): Markup {
  const rows = steps.map(({ at, text }) => {
    const time = at === null ? '' : timeSince(startedAt, at);
    return markup`<tr><td>${time}</td><td>${text}</td></tr>`;
  });
  return markup`<details${fate === 'committed' ? '' : ' open'}><summary>${title}</summary>
<table><tbody>${joined(rows)}</tbody></table>
<p>${because}</p></details>`;
}

/** An entry may have been appended before the recording began. */
function timeSince(startedAt: string, at: string): string {
  const ms = Date.parse(at) - Date.parse(startedAt);
  return ms < 0 ? 'earlier' : preciseText(ms);
}

const second = 1000;
const minute = 60 * second;

/** Formats milliseconds to the millisecond, as `34.210 s` or `2:04.210`. */
export function preciseText(ms: number): string {
  const fraction = String(Math.round(ms) % second).padStart(3, '0');
  return ms < minute
    ? `${Math.floor(Math.round(ms) / second)}.${fraction} s`
    : `${clockText(ms)}.${fraction}`;
}
