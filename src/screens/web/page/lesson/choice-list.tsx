/** Lists the choices of a lesson question, and later the student's pick, the correct answer and viewers' votes. */

import type { ReactNode } from 'react';
import type { CardChoice, LessonCard } from '../../../lesson/index.ts';
import { ProseLine } from './prose-view.tsx';

interface ChoiceListProps {
  readonly card: LessonCard;
  readonly showsVotes: boolean;
  /** The choice whose rebuttal is shown. */
  readonly rebutted: CardChoice | undefined;
  readonly onChoose: (choice: number) => void;
}

export function ChoiceList({ card, showsVotes, rebutted, onChoose }: ChoiceListProps): ReactNode {
  const total = votesIn(card);
  const hasTally = showsVotes && total > 0;
  return (
    <>
      <fieldset className="choices" aria-label="Choices">
        {card.choices.map((choice, at) => {
          const { text, isChosen, isRight, votes } = choice;
          const note = noteOf(choice);
          const mark = isRight ? '✓' : '✗';
          // Without a tally, the other wrong choices make room for the explanation.
          if (isRight === false && !isChosen && !hasTally && choice !== rebutted) return null;
          return (
            <button
              key={String(at)}
              type="button"
              className="choice"
              aria-pressed={isChosen}
              data-right={isRight ?? undefined}
              data-rebutted={choice === rebutted ? '' : undefined}
              disabled={!card.isOpen}
              onClick={() => onChoose(at)}
            >
              <span className="choice-mark">{isRight === null ? at + 1 : mark}</span>
              <span className="choice-text">
                <ProseLine text={text} /> {note !== '' && <small>{note}</small>}
              </span>
              {hasTally && <Votes count={votes ?? 0} total={total} />}
            </button>
          );
        })}
      </fieldset>
      {rebutted && (
        <p className="rebuttal">
          <b>Why that is wrong: </b>
          <ProseLine text={rebutted.rebuttal} />
        </p>
      )}
    </>
  );
}

function Votes({ count, total }: { count: number; total: number }): ReactNode {
  return (
    <>
      <span className="choice-votes">
        <b>{count}</b> {count === 1 ? 'vote' : 'votes'}
      </span>
      <span className="choice-bar" style={{ width: `${(100 * count) / total}%` }} />
    </>
  );
}

export function votesIn({ choices }: LessonCard): number {
  return choices.reduce((sum, { votes }) => sum + (votes ?? 0), 0);
}

/**
 * Returns the wrong choices in the order in which their rebuttals are shown, one at a time: the reader's own first,
 * and then by their votes. If nobody was wrong, the list begins with a gap, so that no rebuttal is shown unasked.
 */
export function rebuttalTurns({ choices }: LessonCard, isViewer: boolean) {
  const weightOf = ({ isChosen, votes }: CardChoice) =>
    isChosen ? Number.MAX_SAFE_INTEGER : isViewer ? 0 : (votes ?? 0);
  const wrong = choices
    .filter(({ rebuttal }) => rebuttal !== '')
    .toSorted((a, b) => weightOf(b) - weightOf(a));
  return wrong.some((choice) => weightOf(choice) > 0) ? wrong : [undefined, ...wrong];
}

function noteOf({ isChosen, isRight }: CardChoice): string {
  if (isRight) return isChosen ? 'your choice, and right' : 'right';
  return isChosen && isRight === false ? 'your choice' : '';
}
