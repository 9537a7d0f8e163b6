import type { Supporting } from '../../../core/control/index.js';
import { hasPanel, type PanelName, panelNames, type UiState } from '../scene.js';

/**
 * Focuses a panel. Any panel but nodes and log also becomes the lower panel. The story of an entry is
 * open only while the log has the focus.
 */
export function focusOn(ui: UiState, focus: PanelName): UiState {
  const lower = focus === 'nodes' || focus === 'log' ? ui.lower : focus;
  const story = focus === 'log' ? ui.story : null;
  return { ...ui, focus, lower, story, picked: focus === 'nodes' ? ui.picked : focus };
}

/** Gives the screen back to a guide, which shows what its step is about. */
export function followGuide(ui: UiState): UiState {
  return { ...focusOn(ui, 'nodes'), picked: null, isZoomed: false, entry: null, scroll: {} };
}

/** Brings a panel into view without giving it the keys. They go back to the nodes if it hides the focused one. */
export function showBelow(ui: UiState, lower: PanelName): UiState {
  const isKept = ui.focus === 'log' || ui.focus === lower;
  const isZoomed = ui.isZoomed && ui.focus === lower;
  return { ...ui, lower, focus: isKept ? ui.focus : 'nodes', isZoomed, story: null };
}

/** Focuses the next or previous panel, wrapping around. */
export function focusOnNext(ui: UiState, step: 1 | -1, view: Supporting): UiState {
  const names = panelNames.filter((name) => hasPanel(view, name));
  const next = names[(names.indexOf(ui.focus) + step + names.length) % names.length];
  return focusOn(ui, next ?? ui.focus);
}
