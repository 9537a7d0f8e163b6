/** The titled frame around a panel or a node's card. */

import type { Line, Span } from '../terminal/paint.ts';

export interface Frame {
  /** The labels on the top edge. If both do not fit, the right one is left out. */
  readonly title: Line;
  readonly topRight?: Line;
  /** The labels on the bottom edge. If both do not fit, the right one is left out. */
  readonly bottomLeft?: Line;
  readonly bottomRight?: Line;
  readonly border?: Border;
  readonly lines: readonly Line[];
}

export interface Border extends Pick<Span, 'tone' | 'term'> {
  readonly shape: keyof typeof shapes;
}

export const shapes = {
  thin: { top: '╭─╮', side: '│', bottom: '╰─╯' },
  heavy: { top: '┏━┓', side: '┃', bottom: '┗━┛' },
  focused: { top: '▶─╮', side: '│', bottom: '╰─╯' },
  dashed: { top: '╭╌╮', side: '╎', bottom: '╰╌╯' },
};

/** The rows and columns that a frame takes from its content, including one column of padding on each side. */
export const frameRows = 2;
export const frameColumns = 4;
