/** The three questions. Each answer is hidden until it is asked for, so that a teacher can pose the question first. */

import type { ReactNode } from 'react';
import { scrolledByKeys } from '../../../../screens/web/page/index.ts';
import { type Answer, type Claim, tableAssumptions } from '../../../harness/exercise/index.ts';

interface AnswerListProps {
  readonly answers: readonly Answer[];
  readonly shown: readonly Answer['topic'][];
  readonly onShown: (topics: readonly Answer['topic'][]) => void;
  readonly onPlay: (claim: Claim) => void;
}

function scrollToAnswer(verdict: HTMLElement | null): void {
  verdict?.parentElement?.scrollIntoView({ block: 'nearest' });
}

export function AnswerList({ answers, shown, onShown, onPlay }: AnswerListProps): ReactNode {
  return (
    <section className="answers" aria-label="Questions" {...scrolledByKeys}>
      {answers.map(({ topic, question, verdict, claims }) => {
        const isShown = shown.includes(topic);
        const toggle = () =>
          onShown(isShown ? shown.filter((one) => one !== topic) : [...shown, topic]);
        return (
          <article key={question} className="lab-card" aria-label={question}>
            <header>
              <h2>{question}</h2>
              <button type="button" aria-expanded={isShown} onClick={toggle}>
                {isShown ? 'Hide' : 'Show'}
              </button>
            </header>
            {isShown && (
              <p className="verdict" ref={scrollToAnswer}>
                {verdict}
              </p>
            )}
            {isShown &&
              claims.map((claim) => <ClaimView key={claim.text} {...{ claim, onPlay }} />)}
          </article>
        );
      })}
      <p className="assumptions">{tableAssumptions}</p>
    </section>
  );
}

function ClaimView({ claim, onPlay }: { claim: Claim; onPlay: (claim: Claim) => void }): ReactNode {
  const { text, details, run } = claim;
  return (
    <div className="claim-row">
      <p data-claim={run !== null || details.length > 0}>{text}</p>
      {run && (
        <button type="button" aria-label={`Play: ${text}`} onClick={() => onPlay(claim)}>
          ▶ Play
        </button>
      )}
      {details.length > 0 && (
        <ul>
          {details.map((detail) => (
            <li key={detail}>{detail}</li>
          ))}
        </ul>
      )}
    </div>
  );
}
