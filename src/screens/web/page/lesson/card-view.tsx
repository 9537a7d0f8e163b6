/** Renders the text, question and result of a lesson step around its list of choices. */

import type { ReactNode } from 'react';
import type { LessonCard } from '../../../lesson/index.ts';
import { ProseLine, ProseView } from './prose-view.tsx';

interface CardViewProps {
  /** The content of the current lesson step. Null while the cluster starts. */
  readonly card: LessonCard | null;
  readonly children: ReactNode;
}

export function CardView({ card, children }: CardViewProps): ReactNode {
  return (
    <div className="card-texts" aria-live="polite">
      {card ? <Texts card={card}>{children}</Texts> : <p>A new cluster starts …</p>}
    </div>
  );
}

function Texts({ card, children }: CardViewProps & { readonly card: LessonCard }): ReactNode {
  const { phase, question, choices, verdict, commands, news } = card;
  const isAnswered = phase === 'answered';
  return (
    <>
      {phase === 'ended' && verdict && <p className="score">{verdict}</p>}
      {card.text !== '' && <ProseView text={card.text} />}
      {question !== '' && (
        <p className="question">
          <ProseLine text={question} />
        </p>
      )}
      {choices.length > 0 && children}
      {isAnswered && verdict && <p className="verdict">{verdict}</p>}
      {card.answer !== '' && <ProseView text={card.answer} isAnswer />}
      {card.scoreNote && <small>{card.scoreNote}</small>}
      {commands.length > 0 && (
        <div className="commands">
          {commands.map((command, at) => (
            <p key={String(at)} className="command">
              {command}
            </p>
          ))}
        </div>
      )}
      {news.map(({ text, isAlert }) => (
        <p key={text} className={isAlert ? 'alert' : undefined}>
          {text}
        </p>
      ))}
      <Evidence key={card.step} card={card} />
    </>
  );
}

function Evidence({ card: { phase, evidence } }: { card: LessonCard }): ReactNode {
  if (evidence.length === 0) return null;
  return (
    <details className="evidence">
      <summary>{phase === 'ended' ? 'What held throughout' : 'Evidence'}</summary>
      {evidence.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </details>
  );
}
