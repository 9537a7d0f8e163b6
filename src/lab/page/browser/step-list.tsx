/** Lists the steps of a Raft test scenario, such as timeouts and deliveries, with buttons to move through them. */

import { type ReactNode, useEffect, useRef } from 'react';
import { repeatable } from '../../../screens/web/page/index.ts';
import type { Playhead } from './use-playhead.ts';

interface StepListProps {
  readonly sentences: readonly string[];
  readonly playhead: Playhead;
  /** Returns the notes to render below a step. */
  readonly notesOf: (step: number) => ReactNode;
}

export function StepList({ sentences, playhead, notesOf }: StepListProps): ReactNode {
  const { at, goTo } = playhead;
  const list = useRef<HTMLOListElement>(null);
  // Centre the current step by scrolling only the list. On a phone, `scrollIntoView` would also scroll the page.
  useEffect(() => {
    const item = list.current?.children[at];
    if (!list.current || !(item instanceof HTMLElement)) return;
    const spare = Math.max(0, list.current.clientHeight - item.offsetHeight);
    list.current.scrollTop = item.offsetTop - spare / 2;
  }, [at]);
  return (
    <section className="lab-card lab-steps" aria-label="Steps">
      <PlayButtons {...playhead} />
      <ol ref={list}>
        {sentences.map((sentence, step) => (
          <li key={String(step)} aria-current={step === at ? 'step' : undefined}>
            <button type="button" onClick={() => goTo(step)}>
              <b>{step}</b> <span>{sentence}</span>
            </button>
            {notesOf(step)}
          </li>
        ))}
      </ol>
    </section>
  );
}

function PlayButtons({ at, last, isPlaying, goTo, toggle }: Playhead): ReactNode {
  return (
    <div className="lab-buttons">
      <button
        type="button"
        title="←"
        aria-disabled={at === 0}
        onClick={() => goTo(at - 1)}
        {...repeatable}
      >
        Previous
      </button>
      <button type="button" title="Space" className="primary" onClick={toggle}>
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <button
        type="button"
        title="→"
        aria-disabled={at === last}
        onClick={() => goTo(at + 1)}
        {...repeatable}
      >
        Next
      </button>
      <output>
        Step {at} of {last}
      </output>
    </div>
  );
}
