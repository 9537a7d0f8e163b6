/** Draws a frame with its content. */

import { Box } from 'ink';
import { type ReactNode, use, useMemo } from 'react';
import type { Line, Span } from '../terminal/paint.ts';
import { cutLine, lengthOf } from './format.ts';
import { type Border, type Frame, frameColumns, frameRows, shapes } from './frame.ts';
import { Lines, PaintContext } from './lines.tsx';

interface FramedProps {
  readonly frame: Frame;
  readonly columns: number;
  readonly rows: number;
}

const noBorder = {
  topLeft: '',
  top: '',
  topRight: '',
  bottomLeft: '',
  bottom: '',
  bottomRight: '',
};

/** ink's borders cannot carry labels, so ink draws the sides, and the top and bottom edges are lines of text. */
export function Framed({ frame, columns, rows }: FramedProps): ReactNode {
  const { shape, ...style }: Border = frame.border ?? { shape: 'thin', tone: 'faint' };
  const side = use(PaintContext)([{ text: shapes[shape].side, ...style }]);
  const sides = useMemo(() => ({ ...noBorder, left: side, right: side }), [side]);
  const edge = (end: 'top' | 'bottom', left: Line = [], right: Line = []) => (
    <Lines
      lines={[edgeLine({ text: shapes[shape][end], ...style }, left, right, columns)]}
      columns={columns}
      rows={1}
    />
  );
  return (
    <Box flexDirection="column" width={columns} flexShrink={0}>
      {edge('top', frame.title, frame.topRight)}
      {/* When only borderStyle changes, ink forgets which borders are off. The key makes it a new box. */}
      <Box key={side} borderStyle={sides} borderTop={false} borderBottom={false} paddingX={1}>
        <Lines lines={frame.lines} columns={columns - frameColumns} rows={rows - frameRows} />
      </Box>
      {edge('bottom', frame.bottomLeft, frame.bottomRight)}
    </Box>
  );
}

/** Draws an edge whose labels line up with the content. The text of `edge` is a corner, a rule and a corner. */
function edgeLine(edge: Span, left: Line, right: Line, columns: number): Line {
  const [first = '', rule = '', last = ''] = edge.text;
  const padded = (label: Line): Line =>
    lengthOf(label) === 0 ? [] : [{ text: ' ' }, ...label, { text: ' ' }];
  const start = padded(cutLine(left, columns - frameColumns));
  const free = columns - first.length - last.length - lengthOf(start);
  const end = lengthOf(padded(right)) <= free ? padded(right) : [];
  return [
    { ...edge, text: first },
    ...start,
    { ...edge, text: rule.repeat(free - lengthOf(end)) },
    ...end,
    { ...edge, text: last },
  ];
}
