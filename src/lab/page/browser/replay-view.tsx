/**
 * Replays a solution to a challenge, a puzzle in which one rule of Raft is removed and the player must break a
 * guarantee. Shows a solution found by search, the shortest known one, or the same steps with the rule put back.
 */

import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { pluralize } from '../../../screens/picture/index.ts';
import {
  type Challenge,
  type FoundSolution,
  playChallenge,
  playRestored,
} from '../../harness/index.ts';
import { attemptSentences } from './attempt-view.tsx';
import { AttemptVerdict, Verdict } from './harm-banner.tsx';
import { LabPicture } from './lab-picture.tsx';
import { StepList } from './step-list.tsx';
import { usePlayhead } from './use-playhead.ts';

export interface ChallengeReplay extends FoundSolution {
  readonly type: 'found' | 'shortest' | 'restored';
}

interface ReplayViewProps {
  readonly challenge: Challenge;
  readonly replay: ChallengeReplay;
  /** How many steps the player took in their own attempt at the challenge, as opposed to the replayed solution. */
  readonly ownSteps: number;
  readonly onRestore: () => void;
  readonly onLeave: () => void;
}

export function ReplayView(props: ReplayViewProps): ReactNode {
  const { challenge, replay } = props;
  const { type, steps, keptSteps } = replay;
  const isRestored = type === 'restored';
  const attempt = useMemo(
    () =>
      isRestored
        ? playRestored(challenge, steps)
        : { ...playChallenge(challenge, steps), difference: null },
    [challenge, steps, isRestored],
  );
  const sentences = useMemo(() => attemptSentences(attempt), [attempt]);
  const { records, start, difference } = attempt;
  const playhead = usePlayhead(steps.length, { at: keptSteps, isPlaying: true });
  const differing = difference && difference.step - start;
  const notesOf = (step: number) =>
    step === differing && (
      <p className="lab-note">
        <b>This goes differently.</b> {difference?.text}
      </p>
    );
  const verdict =
    attempt.harms.length === 0 ? (
      <Verdict
        kind="safe"
        title="With the rule, no harm is done"
        says={
          differing === null
            ? 'No step goes differently.'
            : `Step ${differing} is the first to go differently.`
        }
        text={challenge.whySafe}
      />
    ) : (
      <AttemptVerdict attempt={attempt} at={start + playhead.at} />
    );
  return (
    <>
      <ReplayCard {...props} />
      <LabPicture verdict={verdict} records={records} at={start + playhead.at} />
      <StepList sentences={sentences} playhead={playhead} notesOf={notesOf} />
    </>
  );
}

function ReplayCard({ replay, ownSteps, onRestore, onLeave }: ReplayViewProps): ReactNode {
  const ref = useRef<HTMLElement>(null);
  // Take the focus from the button that just unmounted, and scroll the replay into view on phones.
  useEffect(() => {
    ref.current?.scrollIntoView();
    ref.current?.focus();
  }, []);
  return (
    <section className="lab-card replay" aria-label="Replay" ref={ref} tabIndex={-1}>
      <p>{introductionOf(replay, ownSteps)}</p>
      <div className="lab-buttons">
        {replay.type !== 'restored' && (
          <button type="button" onClick={onRestore}>
            Replay with the rule restored
          </button>
        )}
        <button type="button" onClick={onLeave}>
          Back to my steps
        </button>
      </div>
    </section>
  );
}

function introductionOf({ type, steps, keptSteps }: ChallengeReplay, ownSteps: number): string {
  const count = pluralize(steps.length - keptSteps, 'step');
  if (type === 'restored') return 'These are the same steps, on nodes that keep every rule.';
  if (type === 'shortest') return `The shortest known solution has ${count}.`;
  if (keptSteps > 0)
    return `The search went on from your step ${keptSteps}, and needed ${count} more.`;
  return ownSteps > 0
    ? `The search found no way on from your position, so it started over. It needed ${count}.`
    : `The search found a solution with ${count}.`;
}
