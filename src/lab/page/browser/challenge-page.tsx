/** The page of one challenge. Shows either the player's attempt or a replay. */

import { type ReactNode, useLayoutEffect, useMemo } from 'react';
import { CopyLink, ThemeButton } from '../../../screens/web/page/index.ts';
import { challenges, type LabStep, stepsOfText } from '../../harness/index.ts';
import { type Attempts, noAttempts, turnedTo } from '../attempts.ts';
import { AttemptView } from './attempt-view.tsx';
import { ChallengeBrief } from './challenge-brief.tsx';
import { type ChallengePosition, toChallengeLink } from './challenge-link.ts';
import { type ChallengeReplay, ReplayView } from './replay-view.tsx';
import { resumingLink } from './resuming-link.ts';
import { SearchButton } from './search-button.tsx';
import { useKept } from './use-kept.ts';
import type { Places } from './use-place.ts';

interface ChallengePageProps extends ChallengePosition {
  readonly place: Places<ChallengeReplay>;
  readonly onProblem: (text: string) => void;
}

export function ChallengePage(props: ChallengePageProps): ReactNode {
  const { challenge, steps, place, onProblem } = props;
  const { link, view: replay } = place;
  const [kept, keep] = useKept(challenge.name, noAttempts);
  // The URL says which steps are shown. If a link has brought others, the player's own are set aside.
  const attempts = useMemo(() => turnedTo(kept, steps), [kept, steps]);
  const onAttempts = (next: Attempts) => {
    keep(next);
    place.replace({ link: toChallengeLink({ challenge, steps: next.steps }), view: null });
  };
  // All replays share one entry of the history, so that Back leads from each to the player's steps.
  const setReplay = (view: ChallengeReplay) => place[replay ? 'replace' : 'push']({ link, view });
  useLayoutEffect(() => {
    scrollTo(0, 0);
    document.title = `${challenge.title} - Break a rule`;
  }, [challenge]);
  const showShortest = () =>
    setReplay({ type: 'shortest', steps: stepsOfText(challenge.solution), keptSteps: 0 });
  const restore = (played: readonly LabStep[]) =>
    setReplay({ type: 'restored', steps: played, keptSteps: 0 });
  // The copied link has the steps on screen: the replay's if one is open, otherwise the player's.
  const fragment = async () => toChallengeLink({ challenge, steps: replay?.steps ?? steps });
  return (
    <main className="lab" data-mode={replay ? 'replay' : 'attempt'}>
      <header>
        <h1>Break a rule</h1>
        <ChallengePicker name={challenge.name} />
        <CopyLink
          verb="lab break"
          title="A link to these steps"
          fragment={fragment}
          onProblem={onProblem}
        />
        <ThemeButton />
      </header>
      <ChallengeBrief challenge={challenge} onShowShortest={showShortest}>
        {!replay && (
          <SearchButton
            key={toChallengeLink(props)}
            {...{ challenge, steps, onProblem }}
            onFound={(found) => setReplay({ type: 'found', ...found })}
          />
        )}
      </ChallengeBrief>
      {replay ? (
        <ReplayView
          key={replay.type}
          {...{ challenge, replay }}
          ownSteps={steps.length}
          onRestore={() => restore(replay.steps)}
          onLeave={place.back}
        />
      ) : (
        <AttemptView
          {...{ challenge, attempts, onAttempts, onProblem }}
          onRestore={() => restore(steps)}
        />
      )}
    </main>
  );
}

function ChallengePicker({ name }: { name: string }): ReactNode {
  return (
    <select
      aria-label="Challenge"
      value={name}
      onChange={({ currentTarget: { value } }) => {
        const challenge = challenges.find((one) => one.name === value);
        location.hash = challenge ? resumingLink(challenge) : '';
      }}
    >
      {challenges.map((one, at) => (
        <option key={one.name} value={one.name}>
          {at + 1}. {one.title}
        </option>
      ))}
      <option value="">All challenges</option>
    </select>
  );
}
