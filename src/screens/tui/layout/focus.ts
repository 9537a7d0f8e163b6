import type { Supporting } from '../../../core/control/index.js';
import { hasPanel, type PanelName, panelNames, type UiState } from '../scene.js';

/**
 * Focuses a panel. A small terminal shows the nodes panel, the log panel and one more below them, so focusing any other
 * panel puts it there. An open history of a log entry closes when the log panel loses the focus.
 */
export function focusOn(ui: UiState, focus: PanelName): UiState {
  const lower = focus === 'nodes' || focus === 'log' ? ui.lower : focus;
  const entryHistory = focus === 'log' ? ui.entryHistory : null;
  return { ...ui, focus, lower, entryHistory, picked: focus === 'nodes' ? ui.picked : focus };
}

/** Resets the user's choice of panel, zoom and scrolling, so that a running lesson controls what the screen shows. */
export function followGuide(ui: UiState): UiState {
  return { ...focusOn(ui, 'nodes'), picked: null, isZoomed: false, entry: null, scroll: {} };
}

/** Shows `lower` as the bottom panel. If it replaces the focused panel, the focus moves to the nodes panel. */
export function showBelow(ui: UiState, lower: PanelName): UiState {
  const isKept = ui.focus === 'log' || ui.focus === lower;
  const isZoomed = ui.isZoomed && ui.focus === lower;
  return { ...ui, lower, focus: isKept ? ui.focus : 'nodes', isZoomed, entryHistory: null };
}

/** Focuses the next or previous panel, wrapping around. */
export function focusOnNext(ui: UiState, step: 1 | -1, view: Supporting): UiState {
  const names = panelNames.filter((name) => hasPanel(view, name));
  const next = names[(names.indexOf(ui.focus) + step + names.length) % names.length];
  return focusOn(ui, next ?? ui.focus);
}
