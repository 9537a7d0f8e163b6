/** The bottom of the page: where in the run one is. One can go back while the cluster runs. */

import type { ReactNode } from 'react';
import type { ClusterEvent } from '../../../../core/control/index.js';
import { clockText } from '../../../../core/control/index.js';
import { isFaultOrLoss, termColour } from '../../../picture/index.js';
import { ThemeButton } from '../panels/theme-button.js';

interface TimelineProps {
  /** Both in milliseconds since the run began. */
  readonly positionMs: number;
  readonly durationMs: number;
  /** The date at which the run began. */
  readonly startDateMs: number;
  readonly events: readonly ClusterEvent[];
  readonly onSeek: (t: number) => void;
  /** Writes a time, by default in minutes and seconds. */
  readonly format?: (ms: number) => string;
  /** The buttons beside it. */
  readonly children: ReactNode;
}

const keyStepMs = 1000;

export function Timeline(props: TimelineProps): ReactNode {
  const { positionMs, durationMs, onSeek, children } = props;
  const { format = clockText } = props;
  return (
    <section className="timeline" aria-label="Time of the run">
      {children}
      <div className="track">
        <svg viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true">
          <Marks {...props} />
        </svg>
        <input
          type="range"
          min={0}
          max={Math.max(1, Math.round(durationMs))}
          step={Math.min(keyStepMs, Math.max(1, Math.round(durationMs / 100)))}
          value={Math.round(positionMs)}
          aria-label="Go to a time"
          aria-valuetext={format(positionMs)}
          onChange={({ currentTarget }) => onSeek(Number(currentTarget.value))}
        />
      </div>
      <output>
        {format(positionMs)} / {format(durationMs)}
      </output>
      <ThemeButton />
    </section>
  );
}

/** What is worth finding again. */
const markedEvents: ReadonlySet<string> = new Set([
  'becameLeader',
  'killed',
  'crashed',
  'restarted',
  'truncated',
  'followerLostEntries',
  'linkChanged',
]);

/** `events` are those of the moment that is shown, so that the past gives nothing away. */
function Marks({ events, startDateMs, durationMs }: TimelineProps): ReactNode {
  return events
    .filter(({ event }) => markedEvents.has(event))
    .map((marked) => {
      const { order, at, event, term } = marked;
      const share = (Date.parse(at) - startDateMs) / Math.max(1, durationMs);
      const isShown = share >= 0 && share <= 1;
      return isShown ? (
        <rect
          key={order}
          className={isFaultOrLoss(marked) ? 'is-fault' : event}
          data-term={event === 'becameLeader' ? termColour(term ?? 0) : undefined}
          x={share * 998}
          width={2}
          height={10}
        />
      ) : null;
    });
}
