/** Checks the geometry of a whole screen. */

import assert from 'node:assert/strict';
import { widthOf } from '../../../src/screens/picture/index.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';

/**
 * Asserts that an uncoloured screen fills the terminal, ends with the line of key hints, and has no
 * broken panel borders.
 */
export function checkScreen(screen: string, { columns, rows }: Size): void {
  const lines = screen.split('\n');
  const grid = lines.map((line) =>
    widthOf(line) === [...line].length
      ? [...line]
      : [...line].flatMap((char) => Array<string>(widthOf(char)).fill(char)),
  );
  assert.equal(Math.max(...grid.map(({ length }) => length)), columns, screen);
  assert.match(lines[rows - 1] ?? '', /^ .*(q quit|Enter )/, screen);
  for (const [top, cells] of grid.entries()) {
    for (let left = 0; /[╭┏▶]/.test(cells[left] ?? '');) {
      const right = cells.findIndex((cell, at) => at > left && /[╮┓]/.test(cell));
      const sides = grid
        .slice(top + 1)
        .map((row) => `${row[left]}${row[right]}`)
        .join('');
      assert.match(
        sides,
        /^((││)*╰╯|(╎╎)*╰╯|(┃┃)*┗┛)/,
        `the frame at ${left}, ${top} is open:\n${screen}`,
      );
      left = right + 1;
    }
  }
}
