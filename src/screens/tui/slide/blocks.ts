/** The canvas of a slide's picture: a block of lines for each node, which grows to the right. */

import type { Line } from '../terminal/paint.ts';
import { lengthOf, spread } from '../text/format.ts';

/** The lines that one part of the picture, such as the role, adds to each node's block. */
export type Column = readonly (readonly Line[])[];

/** Where a note may go: from column `left` up to `right`, and from line `top` down. */
interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
}

const noteGapColumns = 2;

export class Blocks {
  #blocks: Line[][];

  constructor(nodeCount: number, rows: number) {
    this.#blocks = Array.from({ length: nodeCount }, () => blankLines(rows));
  }

  lines(): Line[] {
    return this.#blocks.flat();
  }

  width(): number {
    return Math.max(0, ...this.lines().map(lengthOf));
  }

  /** Adds a column from line `top` of each block down. It starts after the widest line, so that all nodes align. */
  append(column: Column, top = 0): void {
    const left = this.width();
    this.#blocks = this.#blocks.map((block, node) =>
      block.map((line, y) => [...padded(line, left), ...(column[node]?.[y - top] ?? [])]),
    );
  }

  /** Adds a note to the block at position `node`. Returns false if it has no room. */
  place(node: number, note: Line, area: Area): boolean {
    return placeNote(this.#blocks[node] ?? [], note, area);
  }
}

/** Adds a note to the first of `lines` that has room for all of it. Returns false if none has. */
export function placeNote(lines: Line[], note: Line, { left, right, top }: Area): boolean {
  for (const [y, line] of lines.entries()) {
    const hasNote = lengthOf(line) > left;
    const start = hasNote ? lengthOf(line) + noteGapColumns : left;
    if (y < top || start + lengthOf(note) > right) continue;
    lines[y] = [...padded(line, start), ...note];
    return true;
  }
  return false;
}

export function blankLines(rows: number): Line[] {
  return Array<Line>(rows).fill([]);
}

function padded(line: Line, columns: number): Line {
  return spread(line, [], columns);
}
