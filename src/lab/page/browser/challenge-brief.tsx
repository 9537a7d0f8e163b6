/** What a challenge asks for: the missing rule, the goal, and hints on request. */

import { type ReactNode, useEffect, useRef } from 'react';
import { scrolledByKeys } from '../../../screens/web/page/index.ts';
import type { Challenge } from '../../harness/index.ts';
import { useKept } from './use-kept.ts';

const goals: Readonly<Record<Challenge['goal'], string>> = {
  'lost-write': 'Get a write acknowledged, and then make the cluster lose it.',
  'no-progress': 'Let time run with a majority alive, and have no leader elected.',
};

interface ChallengeBriefProps {
  readonly challenge: Challenge;
  readonly onShowShortest: () => void;
  /** Extra buttons, shown next to the hint button. */
  readonly children: ReactNode;
}

export function ChallengeBrief(props: ChallengeBriefProps): ReactNode {
  const { challenge, onShowShortest, children } = props;
  const { rule, section, instead, goal, hints } = challenge;
  const [shown, setShown] = useKept(`hints ${challenge.name}`, 0);
  const hasMore = shown < hints.length;
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    if (shown > 0) ref.current?.scrollTo(0, ref.current.scrollHeight);
  }, [shown]);
  return (
    <section className="lab-card brief" aria-label="The challenge" ref={ref} {...scrolledByKeys}>
      <h2>The missing rule</h2>
      <blockquote>
        “{rule}” <cite>Raft paper, section {section}</cite>
      </blockquote>
      <p>{instead}</p>
      <h2>Your goal</h2>
      <p className="goal">{goals[goal]}</p>
      <ol aria-live="polite">
        {hints.slice(0, shown).map((hint, at) => (
          <li key={hint}>
            <b>Hint {at + 1}.</b> {hint}
          </li>
        ))}
      </ol>
      <div className="lab-buttons">
        <button type="button" onClick={hasMore ? () => setShown(shown + 1) : onShowShortest}>
          {hasMore ? `Hint ${shown + 1} of ${hints.length}` : 'Show the shortest'}
        </button>
        {children}
      </div>
    </section>
  );
}
