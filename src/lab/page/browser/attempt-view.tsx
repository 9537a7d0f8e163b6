/** Shows a challenge attempt: the cluster after the player's last step, and the moves available next. */

import { type ReactNode, useMemo } from 'react';
import { pluralize } from '../../../screens/picture/index.ts';
import {
  type Challenge,
  type ChallengeAttempt,
  challenges,
  labLeaderOf,
  playChallenge,
  stepSentences,
  stepsOfText,
} from '../../harness/index.ts';
import { AttemptVerdict } from './harm-banner.tsx';
import { PlayByHand, type PlayerSteps } from './play-by-hand.tsx';
import { resumingLink } from './resuming-link.ts';

export interface AttemptProps extends PlayerSteps {
  readonly challenge: Challenge;
}

export function AttemptView(props: AttemptProps & { readonly onRestore: () => void }): ReactNode {
  const { challenge, attempts, onRestore } = props;
  const { steps } = attempts;
  const attempt = useMemo(() => playChallenge(challenge, steps), [challenge, steps]);
  const sentences = useMemo(() => attemptSentences(attempt), [attempt]);
  const { records, start, win } = attempt;
  return (
    <PlayByHand
      {...{ ...props, records, sentences }}
      verdict={<AttemptVerdict attempt={attempt} at={records.length - 1} />}
      shortest={stepsOfText(challenge.solution).length}
      solved={
        win && <Solved challenge={challenge} count={win.step - start} onRestore={onRestore} />
      }
    />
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
      {next && <a href={resumingLink(next)}>Next: {next.title}</a>}
    </div>
  );
}

/** Narrates a challenge attempt: one sentence for the cluster's initial state, then one for each player step. */
export function attemptSentences({ records, start }: ChallengeAttempt): string[] {
  const own = records.slice(start);
  const leader = own[0] && labLeaderOf(own[0].after);
  const opening = leader ? `${leader.id} leads term ${leader.currentTerm}.` : 'Nobody leads yet.';
  return [`${opening} Time stands still.`, ...stepSentences(own).slice(1)];
}
