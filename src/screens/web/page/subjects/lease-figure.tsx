/** Draws the leases and the followers' promises as bars on a line of time, with each node's clock on its row. */

import type { ReactNode } from 'react';
import { type LeaseLine, type LeaseRow, termColour } from '../../../picture/index.ts';
import { fontOf } from '../font-size.ts';
import type { PixelSize } from '../stage/stage-layout.ts';
import { variables } from '../variables.ts';

const fontPixelsMin = 12;
const widthEms = 24;
const ticks = 5;
/** The heights in em of a row, and of the lines above and below the rows. They must match subjects.css. */
const ems = { full: { row: 4.9, outside: 2.6 }, flat: { row: 3.4, outside: 1.4 } } as const;

function heightOf(rows: number, { row, outside }: { row: number; outside: number }): number {
  return fontPixelsMin * (rows * row + outside);
}

/** Returns the least and the most height in pixels that the figure can use below the stage. */
export function leaseHeights(rows: number, width: number): readonly [number, number] {
  return [heightOf(rows, ems.flat), width];
}

export function LeaseFigure({ line, size }: { line: LeaseLine; size: PixelSize }): ReactNode {
  const { lengthMs, nowMs, rows } = line;
  const fitting = Math.min(
    size.width / widthEms,
    size.height / (ems.full.row * rows.length + ems.full.outside),
  );
  return (
    <section
      key={lengthMs}
      className="leases"
      aria-label="Leases"
      data-flat={size.height < heightOf(rows.length, ems.full)}
      style={{
        ...fontOf(Math.max(fontPixelsMin, fitting)),
        ...variables({ length: lengthMs, now: nowMs }),
      }}
    >
      <p className="lease-axis">
        {Array.from({ length: ticks }, (_, at) => (at * lengthMs) / ticks).map((ms) => (
          <span key={ms}>{ms || '0 ms'}</span>
        ))}
      </p>
      {rows.map((row) => (
        <Row key={row.node} {...row} />
      ))}
      <p className="lease-now">
        <b>now</b>
      </p>
    </section>
  );
}

function Row({ node, clockMs, spans }: LeaseRow): ReactNode {
  const isFast = spans.some(({ skippedMs }) => skippedMs > 0);
  return (
    <>
      <p className="lease-node" data-fast={isFast}>
        <b>{node}</b> <span>clock {clockMs}</span>
      </p>
      <div className="lease-track">
        {spans.map(({ kind, term, startMs, endMs, skippedMs, isOver }, at) => (
          <p
            key={term}
            className={kind}
            data-term={termColour(term)}
            data-over={isOver}
            data-skipped={skippedMs > 0}
            style={variables({ from: startMs, to: endMs, lane: at })}
          >
            {kind === 'lease' ? 'lease' : skippedMs > 0 ? 'skipped' : 'no vote'}
          </p>
        ))}
        <i className="lease-clock" data-fast={isFast} />
      </div>
    </>
  );
}
