/** Scrolls the focused panel, within the limits of what it has. */

import { unreachable } from '../../../core/base/index.js';
import { type ClusterView, ledgerEntriesMin } from '../../../core/control/index.js';
import { eventRuns } from '../../picture/index.js';
import type { PanelName, UiState } from '../scene.js';
import { focusOn } from './focus.js';

/**
 * Scrolls the focused panel back by `by` lines, or forward when negative. In the log it moves the cursor by
 * so many entries.
 */
export function scrollBy(ui: UiState, view: ClusterView, by: number): UiState {
  if (ui.focus === 'log') return moveCursor(ui, view, by);
  const back = (ui.scroll[ui.focus] ?? 0) + by;
  const max = scrollMax(ui, view, ui.focus);
  return { ...ui, scroll: { ...ui.scroll, [ui.focus]: Math.max(0, Math.min(back, max)) } };
}

/** Beyond the newest entry there is no cursor, and the log follows its end. */
function moveCursor(ui: UiState, view: ClusterView, by: number): UiState {
  const last = lastEntry(view);
  const entry = Math.max((ui.entry ?? last + 1) - by, last - ledgerEntriesMin, 1);
  if (entry > last) return { ...ui, entry: null, story: null };
  return { ...ui, entry, story: ui.story && { biography: null, top: 0 } };
}

/** Returns the index of the newest entry of any log. */
function lastEntry({ nodes }: ClusterView): number {
  return Math.max(0, ...nodes.map(({ report }) => report?.lastLogIndex ?? 0));
}

/**
 * Opens the story of the entry under the cursor. Without a cursor it is the entry that was dropped last,
 * which nobody sees any more, or else the newest one.
 */
export function openStory(ui: UiState, view: ClusterView): UiState {
  const entry = ui.entry ?? view.dropped.at(-1)?.index ?? lastEntry(view);
  if (entry === 0) return ui;
  return { ...focusOn(ui, 'log'), entry, story: { biography: null, top: 0 } };
}

/** An upper bound of what a panel can scroll. The panel itself stops at its oldest line. */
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
