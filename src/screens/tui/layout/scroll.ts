/** Scrolls the focused panel within its content, and moves the cursor in the log panel. */

import { unreachable } from '../../../core/base/index.ts';
import { type ClusterView, lastIndexOf, ledgerEntriesMin } from '../../../core/control/index.ts';
import { eventRuns } from '../../picture/index.ts';
import type { PanelName, UiState } from '../scene.ts';
import { focusOn } from './focus.ts';

/** Scrolls the focused panel back `by` lines (forward if negative). In the log panel, moves the cursor instead. */
export function scrollBy(ui: UiState, view: ClusterView, by: number): UiState {
  if (ui.focus === 'log') return moveCursor(ui, view, by);
  const back = (ui.scroll[ui.focus] ?? 0) + by;
  const max = scrollMax(ui, view, ui.focus);
  return { ...ui, scroll: { ...ui.scroll, [ui.focus]: Math.max(0, Math.min(back, max)) } };
}

/** Moves the log cursor back `by` entries. Moving past the newest entry clears the cursor and resumes tailing. */
function moveCursor(ui: UiState, view: ClusterView, by: number): UiState {
  const last = lastIndexOf(view);
  const entry = Math.max((ui.entry ?? last + 1) - by, last - ledgerEntriesMin, 1);
  if (entry > last) return { ...ui, entry: null, entryHistory: null };
  return { ...ui, entry, entryHistory: ui.entryHistory && { result: null, top: 0 } };
}

/**
 * Opens the history of the entry under the log cursor. Without a cursor, uses the most recently dropped entry, which is
 * no longer visible in the log, or else the newest entry.
 */
export function openEntryHistory(ui: UiState, view: ClusterView): UiState {
  const entry = ui.entry ?? view.dropped.at(-1)?.index ?? lastIndexOf(view);
  if (entry === 0) return ui;
  return { ...focusOn(ui, 'log'), entry, entryHistory: { result: null, top: 0 } };
}

/** Returns an upper bound for a panel's scroll offset. The panel itself clamps to its oldest line. */
function scrollMax(ui: UiState, view: ClusterView, panel: PanelName): number {
  switch (panel) {
    case 'messages':
      return view.notes.length;
    case 'events':
      return eventRuns(view.events, ui.filter).length;
    case 'inspector':
      return ui.inspection?.lines.length ?? 0;
    case 'client':
      return ui.transcript.reduce((sum, { reply }) => sum + 1 + reply.length, 0);
    case 'nodes':
    case 'log':
    case 'links':
      return 0;
    default:
      return unreachable(panel);
  }
}
