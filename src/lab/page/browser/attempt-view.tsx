/** Shows a challenge attempt: the cluster after the player's last step, and the moves available next. */

import { type ReactNode, useEffect, useMemo } from 'react';
import type { Intent } from '../../../core/control/index.js';
import { pluralize } from '../../../screens/picture/index.js';
import { scrolledByKeys, useKeys, useSize } from '../../../screens/web/page/index.js';
import {
  type Challenge,
  type ChallengeAttempt,
  challengeStepsMax,
  challenges,
  type LabStep,
  labLeaderOf,
  messageMoves,
  playChallenge,
  stepSentences,
  stepsOfText,
} from '../../harness/index.js';
import { type ChallengePosition, toChallengeLink } from './challenge-link.js';
import { AttemptVerdict } from './harm-banner.js';
import { LabPicture } from './lab-picture.js';
import { MovePanel } from './move-panel.js';

export interface AttemptProps extends ChallengePosition {
  readonly onSteps: (steps: readonly LabStep[]) => void;
  readonly onProblem: (text: string) => void;
}

export function AttemptView(props: AttemptProps & { readonly onRestore: () => void }): ReactNode {
  const { challenge, steps, onSteps, onRestore, onProblem } = props;
  const attempt = useMemo(() => playChallenge(challenge, steps), [challenge, steps]);
  const sentences = useMemo(() => attemptSentences(attempt), [attempt]);
  const { records, start, win } = attempt;
  const last = records.length - 1;
  const take = (step: LabStep | null) => {
    if (steps.length >= challengeStepsMax) {
      onProblem(`An attempt has at most ${challengeStepsMax} steps. Undo some, or start again.`);
    } else if (step) onSteps([...steps, step]);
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
        verdict={<AttemptVerdict attempt={attempt} at={last} />}
        records={records}
        at={last}
        onIntent={win ? undefined : takeIntent}
      >
        <p className="lab-caption" role="status">
          {sentences.at(-1)}
        </p>
      </LabPicture>
      <section className="lab-card moves" aria-label="Your move">
        <UndoButtons {...props} />
        {win ? (
          <Solved challenge={challenge} count={win.step - start} onRestore={onRestore} />
        ) : (
          <MovePanel records={records.slice(start)} onTake={take} />
        )}
      </section>
      <TakenSteps sentences={sentences} />
    </>
  );
}

function UndoButtons({ challenge, steps, onSteps }: AttemptProps): ReactNode {
  const undo = () => onSteps(steps.slice(0, -1));
  useKeys((key) => {
    if (key === 'u') undo();
    return key === 'u';
  });
  const isAtStart = steps.length === 0;
  return (
    <div className="lab-buttons">
      <button type="button" title="u" aria-disabled={isAtStart} onClick={undo}>
        Undo
      </button>
      <button type="button" aria-disabled={isAtStart} onClick={() => onSteps([])}>
        Start again
      </button>
      <output aria-live="off">
        <b>{pluralize(steps.length, 'step')}</b> shortest known:{' '}
        {stepsOfText(challenge.solution).length}
      </output>
    </div>
  );
}

interface SolvedProps {
  readonly challenge: Challenge;
  readonly count: number;
  readonly onRestore: () => void;
}

function Solved({ challenge, count, onRestore }: SolvedProps): ReactNode {
  const shortest = stepsOfText(challenge.solution).length;
  const next = challenges[challenges.indexOf(challenge) + 1];
  const comparison =
    count > shortest
      ? `It can be done in ${shortest}.`
      : `That ${count === shortest ? 'equals' : 'beats'} the shortest known solution.`;
  return (
    <div className="solved">
      <h2>Solved in {pluralize(count, 'step')}</h2>
      <p>{comparison}</p>
      <button type="button" className="primary" onClick={onRestore}>
        Replay with the rule restored
      </button>
      {next && <a href={toChallengeLink({ challenge: next, steps: [] })}>Next: {next.title}</a>}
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

/** Narrates a challenge attempt: one sentence for the cluster's initial state, then one for each player step. */
export function attemptSentences({ records, start }: ChallengeAttempt): string[] {
  const own = records.slice(start);
  const leader = own[0] && labLeaderOf(own[0].after);
  const opening = leader ? `${leader.id} leads term ${leader.currentTerm}.` : 'Nobody leads yet.';
  return [`${opening} Time stands still.`, ...stepSentences(own).slice(1)];
}
