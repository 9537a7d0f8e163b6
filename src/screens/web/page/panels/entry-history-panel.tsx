/** The panel with the history of the entries at one log index: what happened to each, and why. */

import { type ReactNode, useEffect, useState } from 'react';
import type { Biography, EntryBiography } from '../../../../core/control/index.js';
import { HistoryReader, termColour } from '../../../picture/index.js';
import { scrolledByKeys } from '../input/scrolled-by-keys.js';
import { useFittedText } from '../lesson/use-fitted-text.js';
import type { ShownCluster } from '../sources/shown-cluster.js';

interface EntryHistoryPanelProps {
  readonly cluster: ShownCluster;
  readonly index: number;
  readonly onClose: () => void;
}

export function EntryHistoryPanel({ cluster, index, onClose }: EntryHistoryPanelProps): ReactNode {
  const entryHistory = useEntryHistory(cluster, index);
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
  readonly entry: EntryBiography;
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

function useEntryHistory(cluster: ShownCluster, index: number): Biography | null {
  const [entryHistory, setEntryHistory] = useState<Biography | null>(null);
  useEffect(() => {
    const reader = new HistoryReader((question) => cluster.ask(question), setEntryHistory);
    reader.watch(index);
    return () => reader.watch(null);
  }, [cluster, index]);
  return entryHistory?.index === index ? entryHistory : null;
}
