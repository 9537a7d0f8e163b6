/** The event list: one sentence per event, with its reason. */

import { memo, type ReactNode } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import { type EventRun, eventRuns, runWords } from '../../../picture/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';

const runsShownMax = 120;

interface NarrationProps extends Pick<ClusterView, 'events'> {
  readonly timeText: ShownCluster['timeText'];
  /** Rewinds to the given timestamp, in milliseconds. */
  readonly onGoBack: (dateMs: number) => void;
}

/** The "What happened" list of cluster events. Memoized, because most changes of the cluster view add no event. */
export const Narration = memo(function Narration({
  events,
  timeText,
  onGoBack,
}: NarrationProps): ReactNode {
  const runs = eventRuns(events, '')
    .sort((a, b) => a.last.order - b.last.order)
    .slice(-runsShownMax);
  return (
    <section className="narration" aria-label="What happened">
      <h2>What happened</h2>
      <div className="panel-body" {...scrolledByKeys}>
        <ol aria-live="polite">
          {runs.map((run) => (
            <EventLine
              key={run.first.order}
              run={run}
              isLatest={run === runs.at(-1)}
              timeText={timeText}
              onGoBack={onGoBack}
            />
          ))}
        </ol>
      </div>
    </section>
  );
});

/** The resolution of event timestamps. Rewinding to just before an event goes back by this much. */
const dateStepMs = 1;

interface EventLineProps extends Pick<NarrationProps, 'timeText' | 'onGoBack'> {
  readonly run: EventRun;
  readonly isLatest: boolean;
}

/** Renders one event in the list, split into what happened and why. Only the latest shows the why expanded. */
function EventLine({ run, isLatest, timeText, onGoBack }: EventLineProps): ReactNode {
  const { last } = run;
  const { text, times } = runWords(run);
  const [what = '', ...why] = text.split(': ');
  const headline = (
    <>
      {what}
      {times > 1 && <b className="count">×{times}</b>}
    </>
  );
  return (
    <li data-event={last.event}>
      <button
        type="button"
        className="moment"
        // Keep this rewind button out of the tab order: keyboard users can rewind with the timeline.
        tabIndex={-1}
        title="Show the moment before this"
        onClick={({ currentTarget }) => {
          // Scroll to the end of the list, which will show the events just before the moment being rewound to. The list
          // uses column-reverse, so `top: 0` is its end.
          currentTarget.closest('.panel-body')?.scrollTo({ top: 0 });
          onGoBack(Date.parse(last.at) - dateStepMs);
        }}
      >
        <time dateTime={last.at}>{timeText(last.at)}</time>
      </button>
      {why.length === 0 ? (
        <p>{headline}</p>
      ) : (
        <details open={isLatest}>
          <summary>{headline}</summary>
          <small>{why.join(': ')}</small>
        </details>
      )}
    </li>
  );
}
