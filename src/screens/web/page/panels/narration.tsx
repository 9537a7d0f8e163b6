/** The event list: one sentence per event, with its reason. */

import { memo, type ReactNode } from 'react';
import type { ClusterView } from '../../../../core/control/index.js';
import { type EventRun, eventRuns, runWords } from '../../../picture/index.js';
import { scrolledByKeys } from '../input/scrolled-by-keys.js';
import type { ShownCluster } from '../sources/shown-cluster.js';

const runsShownMax = 120;

interface NarrationProps extends Pick<ClusterView, 'events'> {
  readonly timeText: ShownCluster['timeText'];
  /** The predicted next events. Null unless "What next?" has stopped time just before them. */
  readonly foretold: readonly string[] | null;
  readonly onForetell: ShownCluster['foretell'];
  /** Rewinds to the given timestamp, in milliseconds. */
  readonly onGoBack: (dateMs: number) => void;
}

/** Memoized, because most changes of the cluster view add no event. */
export const Narration = memo(function Narration({
  events,
  timeText,
  foretold,
  onForetell,
  onGoBack,
}: NarrationProps): ReactNode {
  const runs = eventRuns(events, '')
    .sort((a, b) => a.last.order - b.last.order)
    .slice(-runsShownMax);
  return (
    <section className="narration" aria-label="What happened">
      <h2>
        What happened
        {onForetell && (
          <button
            type="button"
            title="runs until just before the next turning point, and says what is about to happen and why"
            onClick={onForetell}
          >
            What next?
          </button>
        )}
      </h2>
      <div className="stories" {...scrolledByKeys}>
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
      <div role="status">
        {foretold?.length === 0 && (
          <p className="foretold">
            <b>Nothing changes by itself.</b> Kill a node or write a key, then ask again.
          </p>
        )}
        {foretold?.map((text) => (
          <p key={text} className="foretold">
            <b>Next: </b>
            {text}
          </p>
        ))}
      </div>
    </section>
  );
});

/** The resolution of event timestamps. */
const dateStepMs = 1;

interface EventLineProps extends Pick<NarrationProps, 'timeText' | 'onGoBack'> {
  readonly run: EventRun;
  readonly isLatest: boolean;
}

/** Renders an event's text, of the form "what: why". Only the latest event has its reason expanded. */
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
        // Keyboard users can rewind with the timeline instead.
        tabIndex={-1}
        title="Show the moment before this"
        onClick={({ currentTarget }) => {
          // After rewinding, the relevant events are at the end of the list, which is top 0 with column-reverse.
          currentTarget.closest('.stories')?.scrollTo({ top: 0 });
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
