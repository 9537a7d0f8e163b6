/**
 * Chooses the panels shown above a lesson. The choice depends only on the step, the user's selection and the terminal
 * size, and never on whether time is running, because a lesson stops and steps time several times a second.
 */

import { keysPanel } from '../panels/keys-panel.js';
import { footLines, lessonTitle, requestLine } from '../panels/lesson-lines.js';
import type { Panel } from '../panels/panel.js';
import { panels } from '../panels/panels.js';
import { withRoles } from '../panels/with-roles.js';
import { type GuideLook, hasPanel, type Scene } from '../scene.js';

export interface PlacedPanel {
  readonly panel: Panel;
  readonly rows: number;
}

const panelOfLook: Readonly<Record<GuideLook, Panel>> = {
  logs: panels.log,
  keys: keysPanel,
  nodes: keysPanel,
  messages: panels.messages,
  events: panels.events,
};

/** Maps the log and keys panels to variants that also show node roles, for when the nodes panel does not fit. */
const mergedPanels = new Map([panels.log, keysPanel].map((panel) => [panel, withRoles(panel)]));

/** The minimum, comfortable and generous heights of a panel that shows a list, such as the events panel. */
const listRows = { min: 3, good: 4, ample: 7 };

/** Returns the panels from top to bottom, with heights that add up to `rows`. */
export function lessonPanels({ view, ui, look }: Scene, rows: number): PlacedPanel[] {
  const wanted = ui.picked ? panels[ui.picked] : panelOfLook[look ?? 'logs'];
  const lacking = (['log', 'messages'] as const).filter((name) => !hasPanel(view, name));
  const shown = lacking.some((name) => panels[name] === wanted) ? panels.events : wanted;
  const logRowsMax = lacking.includes('log') ? 0 : 1 + view.nodes.length;
  const tableRows = 1 + view.nodes.length;
  const footRows = rows >= 2 * tableRows + 2 * listRows.good ? 2 : 1;
  const free = rows - 1 - footRows;
  const merged = mergedPanels.get(shown);
  const body = merged
    ? withTable(shown, merged, { tableRows, logRowsMax, free })
    : withList(shown, { tableRows, logRowsMax, free });
  const all = [{ panel: lessonTitle, rows: 1 }, ...body, { panel: footLines, rows: footRows }];
  return all.filter((one) => one.rows > 0);
}

/** Heights in terminal rows. `tableRows` fits a table of all nodes, and `free` is the total available. */
type Room = Readonly<Record<'tableRows' | 'logRowsMax' | 'free', number>>;

function withTable(
  table: Panel,
  merged: Panel,
  { tableRows, logRowsMax, free }: Room,
): PlacedPanel[] {
  const client = { panel: requestLine, rows: free > tableRows ? 1 : 0 };
  const left = free - client.rows - 2 * tableRows;
  if (left < 0) return [{ panel: merged, rows: free - client.rows }, client];
  const logRows = table !== panels.log && left >= tableRows ? logRowsMax : 0;
  // Reserve one row for the log panel's legend.
  const eventRows = left - logRows > listRows.good ? left - logRows - 1 : 0;
  return [
    { panel: panels.nodes, rows: tableRows },
    { panel: panels.log, rows: logRows },
    { panel: table, rows: tableRows + left - logRows - eventRows },
    { panel: panels.events, rows: eventRows },
    client,
  ];
}

function withList(list: Panel, { tableRows, logRowsMax, free }: Room): PlacedPanel[] {
  const nodeRows = Math.min(tableRows, Math.max(listRows.min, free - listRows.min));
  const left = free - nodeRows;
  const clientRows = left > listRows.good ? 1 : 0;
  const logRows = left - clientRows - tableRows >= listRows.ample ? logRowsMax : 0;
  return [
    { panel: panels.nodes, rows: nodeRows },
    { panel: panels.log, rows: logRows },
    { panel: list, rows: left - clientRows - logRows },
    { panel: requestLine, rows: clientRows },
  ];
}
