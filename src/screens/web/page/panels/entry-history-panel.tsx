/** The panel with the history of the entries at one log index: what happened to each, and why. */

import { type ReactNode, useEffect, useState } from 'react';
import type { Biography, EntryBiography } from '../../../../core/control/index.js';
import { termColour } from '../../../picture/index.js';
import { scrolledByKeys } from '../input/scrolled-by-keys.js';
import { useFittedText } from '../lesson/use-fitted-text.js';
import type { ShownCluster } from '../sources/shown-cluster.js';

interface EntryHistoryPanelProps {
  readonly world: ShownCluster;
  readonly index: number;
  readonly onClose: () => void;
}

/** The polling interval. An entry's history can grow while the panel is open. */
const askEveryMs = 1000;

export function EntryHistoryPanel({ world, index, onClose }: EntryHistoryPanelProps): ReactNode {
  const biography = useEntryHistory(world, index);
  const box = useFittedText(1, JSON.stringify(biography));
  return (
    <section className="biography" aria-label={`Entry ${index}`}>
      <h2>
        Entry {index}
        <button type="button" aria-label="Close" title="Esc" onClick={onClose}>
          ×
        </button>
      </h2>
      <div className="stories" ref={box} {...scrolledByKeys}>
        {biography?.entries.map((entry) => (
          <Life key={entry.term} entry={entry} timeText={world.timeText} />
        ))}
        {biography?.note && <p className="note">{biography.note}</p>}
      </div>
    </section>
  );
}

interface LifeProps {
  readonly entry: EntryBiography;
  readonly timeText: ShownCluster['timeText'];
}

function Life({ entry, timeText }: LifeProps): ReactNode {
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

function useEntryHistory(world: ShownCluster, index: number): Biography | null {
  const [biography, setBiography] = useState<Biography | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isOver = false;
    const tell = (told: Biography) => {
      if (isOver) return;
      setBiography(told);
      timer = setTimeout(ask, askEveryMs);
    };
    const ask = () => {
      world
        .ask({ type: 'why', node: null, index })
        .then(tell, (error: Error) => tell({ index, entries: [], note: error.message }));
    };
    ask();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [world, index]);
  return biography?.index === index ? biography : null;
}
