import type { Capabilities } from '../../../core/control/index.ts';
import { hasPanel, type PanelName, panelNames, type UiState } from '../scene.ts';

/** Focuses a panel, which is shown for as long as it has the focus. An entry's history closes when the logs lose it. */
export function focusOn(ui: UiState, focus: PanelName): UiState {
  const entryHistory = focus === 'log' ? ui.entryHistory : null;
  return { ...ui, focus, entryHistory, picked: focus === 'nodes' ? ui.picked : focus };
}

/** Resets the user's choice of panel, zoom and scrolling, so that a running lesson controls what the screen shows. */
export function followGuide(ui: UiState): UiState {
  return { ...focusOn(ui, 'nodes'), picked: null, isZoomed: false, entry: null, scroll: {} };
}

/** True if the user has asked for panels, which then take the place of a lesson's slide. */
export function wantsPanels({ prefersDashboard, picked, isZoomed, isHelpOpen }: UiState): boolean {
  return prefersDashboard || picked !== null || isZoomed || isHelpOpen;
}

/** Opens a panel below the logs, where it remains until the user closes it. */
export function openPanel(ui: UiState, name: PanelName): UiState {
  if (name === 'nodes' || name === 'log') return ui;
  return { ...ui, opened: [name, ...ui.opened.filter((other) => other !== name)] };
}

/** Closes the panel that was opened last. The events always remain. */
export function closePanel(ui: UiState): UiState {
  const latest = ui.opened.find((name) => name !== 'events');
  return { ...ui, opened: ui.opened.filter((name) => name !== latest) };
}

/** Opens a panel without focusing it. A focused panel that could take its place gives the focus to the nodes. */
export function showBelow(ui: UiState, name: PanelName): UiState {
  const isKept = ui.focus === 'log' || ui.focus === name;
  const isZoomed = ui.isZoomed && ui.focus === name;
  return {
    ...openPanel(ui, name),
    focus: isKept ? ui.focus : 'nodes',
    isZoomed,
    entryHistory: null,
  };
}

/** Focuses the next or previous panel, wrapping around. */
export function focusOnNext(ui: UiState, step: 1 | -1, view: Capabilities): UiState {
  const names = panelNames.filter((name) => hasPanel(view, name));
  const next = names[(names.indexOf(ui.focus) + step + names.length) % names.length];
  return focusOn(ui, next ?? ui.focus);
}
