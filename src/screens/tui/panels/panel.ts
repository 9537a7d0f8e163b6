/** The interface that every panel of the terminal UI implements. */

import type { Size } from '../layout/layout.ts';
import type { Scene, UiState } from '../scene.ts';
import type { Frame } from '../text/frame.ts';

/** A position in a panel's content, with the content's size. The first cell inside the frame's padding is at 0, 0. */
export interface PanelCell extends Size {
  readonly column: number;
  readonly row: number;
}

/** A framed part of the screen. To add a panel, list it in panels.ts and give it rows in layout/row-requests.ts. */
export interface Panel {
  /** `columns` and `rows` are the room inside the frame. */
  readonly draw: (scene: Scene, columns: number, rows: number) => Frame;
  /** Returns the change to the UI state, such as a new selection, for a click at the given position. */
  readonly pick?: (scene: Scene, cell: PanelCell) => Partial<UiState>;
}
