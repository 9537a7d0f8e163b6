/** The interface that every panel of the terminal UI implements. */

import type { ReactNode } from 'react';
import type { PanelName, Scene, UiState } from '../scene.js';
import type { Line } from '../terminal/paint.js';

export interface PanelProps {
  readonly scene: Scene;
  readonly columns: number;
  readonly rows: number;
}

/** A position within a panel, together with the panel's size. The top left cell is at 0, 0. */
export interface PanelCell extends Omit<PanelProps, 'scene'> {
  readonly column: number;
  readonly row: number;
}

/** A rectangular part of the screen. To add a panel, create a file for it and list it in panels.ts. */
export interface Panel {
  /** Identifies the panel. Only the panels listed in `PanelName` can be focused. */
  readonly name: PanelName | 'history' | 'keys' | 'request' | 'title' | 'help' | 'status' | 'hint';
  readonly title: string;
  /** When the screen is too short for all panels, those with a higher priority get their rows first. */
  readonly priority: number;
  /** The heights that the panel can use, smallest first. Empty when there is nothing to show. */
  readonly heights: (scene: Scene, columns: number) => readonly number[];
  readonly Show: (props: PanelProps) => ReactNode;
  /** Returns the panel's content as lines of text, so that a lesson can add each node's role and term to them. */
  readonly lines?: (scene: Scene, columns: number, rows: number) => Line[];
  /** Returns the change to the UI state, such as a new selection, for a click at the given position. */
  readonly pick?: (scene: Scene, cell: PanelCell) => Partial<UiState>;
}
