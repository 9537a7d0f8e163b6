/** Lists the choices of a lesson question, and later the student's pick, the correct answer and viewers' votes. */

import type { ReactNode } from 'react';
import type { CardChoice, LessonCard } from '../../../lesson/index.js';
import { pluralize } from '../../../picture/index.js';
import { ProseLine } from './prose-view.js';

interface ChoiceListProps {
  readonly card: LessonCard;
  readonly showsVotes: boolean;
  /** True if the presenter has asked why the other choices are wrong. */
  readonly showsAll: boolean;
  readonly onChoose: (choice: number) => void;
}

export function ChoiceList({ card, showsVotes, showsAll, onChoose }: ChoiceListProps): ReactNode {
  const total = votesIn(card);
  return (
    <fieldset className="choices" aria-label="Choices">
      {card.choices.map((choice, at) => {
        const { text, isChosen, isRight, votes, rebuttal } = choice;
        const note = noteOf(choice);
        const mark = isRight ? '✓' : '✗';
        // Hide wrong choices that nobody picked, to make room for the explanation.
        if (isRight === false && !isChosen && !votes && !showsAll) return null;
        return (
          <button
            key={String(at)}
            type="button"
            className="choice"
            aria-pressed={isChosen}
            data-right={isRight ?? undefined}
            disabled={!card.isOpen}
            onClick={() => onChoose(at)}
          >
            <span className="choice-mark">{isRight === null ? at + 1 : mark}</span>
            <span className="choice-text">
              <ProseLine text={text} /> {note !== '' && <small>{note}</small>}
              {rebuttal !== '' && (
                <span className="rebuttal">
                  <ProseLine text={rebuttal} />
                </span>
              )}
            </span>
            {showsVotes && votes !== null && (
              <>
                <span className="choice-votes">{pluralize(votes, 'vote')}</span>
                <span className="choice-bar" style={{ width: `${(100 * votes) / total}%` }} />
              </>
            )}
          </button>
        );
      })}
    </fieldset>
  );
}

export function votesIn({ choices }: LessonCard): number {
  return choices.reduce((sum, { votes }) => sum + (votes ?? 0), 0);
}

/** True if the card has a rebuttal of a choice that nobody has made. */
export function hasOtherRebuttals({ choices }: LessonCard): boolean {
  return choices.some(({ rebuttal, isChosen, votes }) => rebuttal !== '' && !isChosen && !votes);
}

function noteOf({ isChosen, isRight }: CardChoice): string {
  if (isRight) return isChosen ? 'your choice, and right' : 'right';
  return isChosen && isRight === false ? 'your choice' : '';
}
