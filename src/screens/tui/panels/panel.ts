/** The interface of the parts of the screen. */

import type { ReactNode } from 'react';
import type { PanelName, Scene, UiState } from '../scene.js';
import type { Line } from '../terminal/paint.js';

export interface PanelProps {
  readonly scene: Scene;
  readonly columns: number;
  readonly rows: number;
}

/** A cell of a panel of that size. The top left one is at 0, 0. */
export interface PanelCell extends Omit<PanelProps, 'scene'> {
  readonly column: number;
  readonly row: number;
}

/** A part of the screen. A new panel needs a file of its own and a line in panels.ts. */
export interface Panel {
  /** Panels with a `PanelName` can have the focus. */
  readonly name: PanelName | 'story' | 'keys' | 'request' | 'title' | 'help' | 'status' | 'hint';
  /** The name that users see. */
  readonly title: string;
  /** Higher numbers get rows first when they are scarce. */
  readonly priority: number;
  /** The useful heights, as in `RowDemand`. Empty when there is nothing to show. */
  readonly heights: (scene: Scene, columns: number) => readonly number[];
  readonly Show: (props: PanelProps) => ReactNode;
  /** The lines that `Show` draws, for a panel that another one builds on. */
  readonly lines?: (scene: Scene, columns: number, rows: number) => Line[];
  /** Returns what a click on a cell of the panel chooses. */
  readonly pick?: (scene: Scene, cell: PanelCell) => Partial<UiState>;
}
