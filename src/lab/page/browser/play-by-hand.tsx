/** Lets a player control a cluster: shows it after the last step, with the moves that are available next. */

import { type ReactNode, useEffect } from 'react';
import type { Intent } from '../../../core/control/index.ts';
import { pluralize } from '../../../screens/picture/index.ts';
import { repeatable, scrolledByKeys, useKeys, useSize } from '../../../screens/web/page/index.ts';
import {
  challengeStepsMax,
  type EntriesText,
  type LabStep,
  messageMoves,
  type StepRecord,
} from '../../harness/index.ts';
import { type Attempts, turnedTo, undone } from '../attempts.ts';
import { LabPicture, type LabPictureProps } from './lab-picture.tsx';
import { MovePanel } from './move-panel.tsx';

export interface PlayerSteps {
  readonly attempts: Attempts;
  readonly onAttempts: (attempts: Attempts) => void;
  readonly onProblem: (text: string) => void;
}

interface PlayByHandProps extends PlayerSteps, Pick<LabPictureProps, 'verdict' | 'shows'> {
  /** The whole run, which ends with the player's steps. */
  readonly records: readonly StepRecord[];
  /** One for the state in which the player took over, and one for each step. */
  readonly sentences: readonly string[];
  readonly entriesText?: EntriesText;
  /** The number of steps in the shortest known solution, if there is a goal. */
  readonly shortest?: number;
  /** Takes the place of the moves once the goal is reached. */
  readonly solved?: ReactNode;
}

export function PlayByHand(props: PlayByHandProps): ReactNode {
  const { records, sentences, attempts, solved, onAttempts, onProblem, verdict, shows } = props;
  const { steps } = attempts;
  const last = records.length - 1;
  const take = (step: LabStep | null) => {
    if (steps.length >= challengeStepsMax) {
      onProblem(`An attempt has at most ${challengeStepsMax} steps. Undo some, or start again.`);
    } else if (step) onAttempts({ ...attempts, steps: [...steps, step] });
  };
  const takeIntent = (intent: Intent) => {
    const moment = records[last]?.after;
    if (!moment || (intent.type !== 'run' && intent.type !== 'lose')) return;
    const waiting = moment.messages.find(({ number }) => String(number) === intent.event);
    if (waiting) take(messageMoves(moment, waiting)[intent.type === 'run' ? 'deliver' : 'drop']);
  };
  return (
    <>
      <LabPicture
        {...{ verdict, records, shows }}
        at={last}
        onIntent={solved ? undefined : takeIntent}
      >
        <p className="lab-caption" role="status">
          {sentences.at(-1)}
        </p>
      </LabPicture>
      <section className="lab-card moves" aria-label="Your move">
        <UndoButtons {...props} />
        {solved || (
          <MovePanel
            records={records.slice(last - steps.length)}
            onTake={take}
            entriesText={props.entriesText}
          />
        )}
      </section>
      <TakenSteps sentences={sentences} />
    </>
  );
}

function UndoButtons({ attempts, shortest, onAttempts }: PlayByHandProps): ReactNode {
  const { steps, earlier } = attempts;
  const undo = () => onAttempts(undone(attempts));
  useKeys((key) => {
    if (key === 'u') undo();
    return key === 'u';
  });
  const isAtStart = steps.length === 0;
  const setAside = isAtStart ? earlier.at(-1) : undefined;
  return (
    <div className="lab-buttons">
      <button
        type="button"
        title="u"
        aria-disabled={isAtStart && !setAside}
        onClick={undo}
        {...repeatable}
      >
        Undo
      </button>
      <button
        type="button"
        aria-disabled={isAtStart}
        onClick={() => onAttempts(turnedTo(attempts, []))}
      >
        Start again
      </button>
      <output aria-live="off">
        <b>{pluralize(steps.length, 'step')}</b>{' '}
        {setAside
          ? `Undo brings back ${setAside.length}`
          : shortest !== undefined && `shortest known: ${shortest}`}
      </output>
    </div>
  );
}

function TakenSteps({ sentences }: { sentences: readonly string[] }): ReactNode {
  const [ref, { height }] = useSize<HTMLElement>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll again after a new step or a resize.
  useEffect(() => {
    ref.current?.scrollTo(0, ref.current.scrollHeight);
  }, [sentences, height]);
  return (
    <section className="lab-card taken" aria-label="Your steps" ref={ref} {...scrolledByKeys}>
      <h2>Your steps</h2>
      <ol>
        {sentences.map((sentence, step) => (
          <li key={String(step)}>
            <b>{step}</b> <span>{sentence}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
