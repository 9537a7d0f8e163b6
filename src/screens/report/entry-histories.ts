/** The part of the report about dropped entries. Their histories are told by src/core/control. */

import type { Biography, EntryBiography } from '../../core/control/index.js';
import { joined, type Markup, markup } from './html.js';
import { preciseText } from './times.js';

/** The report shows the histories of dropped entries for at most this many log indexes. */
const historiesShownMax = 100;

/** Renders the section on dropped log entries, which is empty if there are none. `startedAt` is an ISO time. */
export function entryHistoriesHtml(dropped: readonly Biography[], startedAt: string): Markup {
  if (dropped.length === 0) return markup``;
  const histories = dropped.slice(0, historiesShownMax).flatMap(({ entries }) => entries);
  const more = dropped.length - historiesShownMax;
  const rest = more > 0 ? markup`<p class="quiet">${more} more are not shown.</p>` : '';
  return markup`<h2>Dropped entries</h2>\n${joined(histories.map((entry) => entryHistoryHtml(entry, startedAt)))}${rest}`;
}

function entryHistoryHtml(
  { title, fate, steps, because }: EntryBiography,
  startedAt: string,
): Markup {
  const rows = steps.map(({ at, text }) => {
    const time =
      at === null ? '' : preciseText(Math.max(0, Date.parse(at) - Date.parse(startedAt)));
    return markup`<tr><td>${time}</td><td>${text}</td></tr>`;
  });
  return markup`<details${fate === 'committed' ? '' : ' open'}><summary>${title}</summary>
<table><tbody>${joined(rows)}</tbody></table>
<p>${because}</p></details>`;
}
