/**
 * Draws a ring around the entries that a step points at. It runs in the gaps between the tiles, so that a tile looks
 * the same inside and outside, and neighbours share one ring:
 *
 *       1 ┏━2━━━3━┓
 *      [1]┃[1] (2)┃
 *         ┗━━━┓   ┃
 *      [1] (1)┃(2)┃
 *             ┗━━━┛
 */

import type { Slide } from '../../picture/index.ts';

/** Indexed by the lines that leave a corner: 8 for up, 4 for down, 2 for left and 1 for right. */
const corners = '   ━ ┏┓  ┗┛ ┃  ╋';

/** A `row` and a `column` are positions in the slide. Those outside it are never pointed at. */
export class Rings {
  readonly #rows: Slide['rows'];

  constructor({ rows }: Slide) {
    this.#rows = rows;
  }

  /** The character in the gap to the left of a cell. */
  leftOf(row: number, column: number): string {
    return this.#hasLeft(row, column) ? '┃' : ' ';
  }

  /** The character that fills the gap above a cell. */
  above(row: number, column: number): string {
    return this.#hasTop(row, column) ? '━' : ' ';
  }

  /** The character at a cell's top left corner. */
  cornerOf(row: number, column: number): string {
    const [up, down] = [this.#hasLeft(row - 1, column), this.#hasLeft(row, column)];
    const [left, right] = [this.#hasTop(row, column - 1), this.#hasTop(row, column)];
    return corners.charAt(8 * +up + 4 * +down + 2 * +left + +right);
  }

  #hasLeft(row: number, column: number): boolean {
    return this.#isPointed(row, column) !== this.#isPointed(row, column - 1);
  }

  #hasTop(row: number, column: number): boolean {
    return this.#isPointed(row, column) !== this.#isPointed(row - 1, column);
  }

  #isPointed(row: number, column: number): boolean {
    return this.#rows[row]?.cells[column]?.emphasis === 'pointed';
  }
}
