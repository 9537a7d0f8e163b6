/**
 * Lays a screen out with ink.
 *
 * The terminal UI uses the library ink, which redraws everything when any component changes. Each screen is therefore
 * first composed as plain data, and is passed to ink only if that data has changed.
 */

import { Box } from 'ink';
import { memo, type ReactNode } from 'react';
import { type DrawnScreen, marginColumns } from './layout/compose.ts';
import type { Size } from './layout/layout.ts';
import type { Line } from './terminal/paint.ts';
import { frameRows } from './text/frame.ts';
import { Framed } from './text/framed.tsx';
import { Lines } from './text/lines.tsx';

/** ink redraws every cell whenever a box renders, which costs far more than comparing two screens. */
export const ScreenView = memo(
  Screen,
  (before, after) => JSON.stringify(before) === JSON.stringify(after),
);

function Screen({
  title,
  bands,
  status,
  guide,
  keys,
  columns,
  rows,
}: DrawnScreen & Size): ReactNode {
  const bar = (lines: readonly Line[]) => (
    <Box marginX={marginColumns} flexShrink={0}>
      <Lines lines={lines} columns={columns - 2 * marginColumns} rows={lines.length} />
    </Box>
  );
  return (
    <Box flexDirection="column" width={columns} height={rows}>
      {bar(title)}
      <Box flexDirection="column" flexGrow={1}>
        {bands.map((band, row) => (
          <Box key={String(row)}>
            {band.map((panel, at) => (
              <Framed key={String(at)} {...panel} />
            ))}
          </Box>
        ))}
      </Box>
      {bar(status)}
      {guide && <Framed frame={guide} columns={columns} rows={guide.lines.length + frameRows} />}
      {bar([keys])}
    </Box>
  );
}
