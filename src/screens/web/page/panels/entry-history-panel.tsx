/** The panel with the history of the entries at one log index: what happened to each, and why. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { EntryHistory, EntryLifecycle } from '../../../../core/control/index.ts';
import { HistoryReader, termColour } from '../../../picture/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import { useFittedText } from '../lesson/use-fitted-text.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';

interface EntryHistoryPanelProps {
  readonly cluster: ShownCluster;
  readonly index: number;
  /** The time of the picture, while it lags. */
  readonly untilMs: number;
  readonly catchUp: () => void;
  readonly onClose: () => void;
}

export function EntryHistoryPanel(props: EntryHistoryPanelProps): ReactNode {
  const { index, onClose, cluster } = props;
  const entryHistory = useEntryHistory(props);
  const box = useFittedText(1, JSON.stringify(entryHistory));
  return (
    <section className="entry-history" aria-label={`Entry ${index}`}>
      <h2>
        Entry {index}
        <button type="button" aria-label="Close" title="Esc" onClick={onClose}>
          ×
        </button>
      </h2>
      <div className="panel-body" ref={box} {...scrolledByKeys}>
        {entryHistory?.entries.map((entry) => (
          <EntrySteps key={entry.term} entry={entry} timeText={cluster.timeText} />
        ))}
        {entryHistory?.note && <p className="note">{entryHistory.note}</p>}
      </div>
    </section>
  );
}

interface EntryStepsProps {
  readonly entry: EntryLifecycle;
  readonly timeText: ShownCluster['timeText'];
}

function EntrySteps({ entry, timeText }: EntryStepsProps): ReactNode {
  return (
    <article data-term={termColour(entry.term)} className={entry.fate}>
      <h3>{entry.title}</h3>
      <ol>
        {entry.steps.map(({ at, text }) => (
          <li key={`${at} ${text}`}>
            <time>{at === null ? '' : timeText(at)}</time>
            <p>{text}</p>
          </li>
        ))}
      </ol>
      <p className="because">{entry.because}</p>
    </article>
  );
}

/**
 * The nodes can only say how an entry stands now. So the page catches up when the panel opens, and a later answer is
 * withheld until the picture has reached its last step.
 */
function useEntryHistory(props: EntryHistoryPanelProps): EntryHistory | null {
  const { cluster, index, untilMs, catchUp } = props;
  const [latest, setLatest] = useState<EntryHistory | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only opening an entry ends the lag.
  useEffect(() => {
    catchUp();
    const reader = new HistoryReader((question) => cluster.ask(question), setLatest);
    reader.watch(index);
    return () => reader.watch(null);
  }, [cluster, index]);
  const shown = useRef(latest);
  const steps = latest?.entries.flatMap((entry) => entry.steps) ?? [];
  const isAhead = steps.some(({ at }) => at !== null && Date.parse(at) > untilMs);
  if (!isAhead || shown.current?.index !== index) shown.current = latest;
  return shown.current?.index === index ? shown.current : null;
}
