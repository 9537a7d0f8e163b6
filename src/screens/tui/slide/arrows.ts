/** Draws a slide's messages as one vertical line, with a branch to each sender and an arrowhead at each receiver. */

import type { Slide } from '../../picture/index.ts';
import type { Line } from '../terminal/paint.ts';
import { strong } from '../text/format.ts';
import type { Column } from './blocks.ts';

export function arrowColumn(slide: Slide, blockRows: number, nameLine: number): Column {
  const tips = slide.rows.map(({ node }) => tipAt(slide, node.id));
  // The logs need the width. Without them, a longer branch is easier to see.
  const branchColumns = slide.shows('logs') ? 1 : 3;
  // Lines are counted through all blocks, because the vertical line crosses them.
  const branchLines = tips.flatMap((tip, node) => (tip ? node * blockRows + nameLine : []));
  const top = Math.min(...branchLines);
  const bottom = Math.max(...branchLines);

  const pieceAt = (line: number, tip: string | null): string => {
    if (tip === null) return ' '.repeat(branchColumns) + (top < line && line < bottom ? '│' : ' ');
    const branch = tip.padEnd(branchColumns, '─');
    if (line === top) return `${branch}╮`;
    return line === bottom ? `${branch}╯` : `${branch}┤`;
  };
  return tips.map((tip, node) =>
    Array.from({ length: blockRows }, (_, y): Line => {
      const piece = pieceAt(node * blockRows + y, y === nameLine ? tip : null);
      return [strong(`${piece} `)];
    }),
  );
}

/** Returns how the branch ends at a node, or null if the node neither sends nor receives. */
function tipAt({ comparisons, messages }: Slide, id: string): string | null {
  // One line cannot tell two exchanges apart, so a comparison hides all other messages.
  const arrows = comparisons.length > 0 ? comparisons : messages;
  if (arrows.some(({ to }) => to === id)) return '◀';
  return arrows.some(({ from }) => from === id) ? '─' : null;
}
