/** The component that all panels draw with. */

import { Box, Text, Transform } from 'ink';
import { createContext, memo, type ReactNode, use } from 'react';
import { withoutControls } from '../../../core/base/index.ts';
import { type Line, type Paint, paintPlain } from '../terminal/paint.ts';
import { cutLine } from './format.ts';

export const PaintContext = createContext<Paint>(paintPlain);

interface LinesProps {
  readonly lines: readonly Line[];
  readonly columns: number;
  readonly rows: number;
}

/** Draws lines, cut to `columns` and `rows`. */
export function Lines({ lines, columns, rows }: LinesProps): ReactNode {
  const paint = use(PaintContext);
  const painted = lines.slice(0, rows).map((line) => paint(cutLine(asText(line), columns)));
  return <PaintedLines text={painted.join('\n')} rows={rows} />;
}

/** Removes control characters from all text, because the terminal would interpret them as commands. */
function asText(line: Line): Line {
  return line.map((span) => ({ ...span, text: withoutControls(span.text) }));
}

interface PaintedLinesProps {
  readonly text: string;
  readonly rows: number;
}

/**
 * Draws already styled text. Memoised because ink redraws the whole screen whenever any component changes.
 *
 * ink keeps every text that it measures in an unbounded cache, so constantly changing numbers would leak memory. This
 * component therefore gives ink blank rows to measure, and `Transform` fills in the text as ink draws.
 */
const PaintedLines = memo(({ text, rows }: PaintedLinesProps): ReactNode => {
  const lines = text.split('\n');
  return (
    <Box height={rows} flexShrink={0}>
      <Transform transform={(_blank, row) => lines[row] ?? ''}>
        <Text>{Array.from({ length: rows }, () => ' ').join('\n')}</Text>
      </Transform>
    </Box>
  );
});
