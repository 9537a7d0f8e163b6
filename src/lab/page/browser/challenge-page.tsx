/** The page of one challenge. Shows either the player's attempt or a replay. */

import { type ReactNode, useEffect, useState } from 'react';
import { CopyLink, ThemeButton } from '../../../screens/web/page/index.ts';
import { challenges, type LabStep, stepsOfText } from '../../harness/index.ts';
import { type AttemptProps, AttemptView } from './attempt-view.tsx';
import { ChallengeBrief } from './challenge-brief.tsx';
import { toChallengeLink } from './challenge-link.ts';
import { type ChallengeReplay, ReplayView } from './replay-view.tsx';
import { SearchButton } from './search-button.tsx';

export function ChallengePage(props: AttemptProps): ReactNode {
  const { challenge, steps, onProblem } = props;
  const [replay, setReplay] = useState<ChallengeReplay | null>(null);
  useEffect(() => {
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
        <CopyLink title="A link to these steps" fragment={fragment} onProblem={onProblem} />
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
          onLeave={() => setReplay(null)}
        />
      ) : (
        <AttemptView {...props} onRestore={() => restore(steps)} />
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
        location.hash = challenge ? toChallengeLink({ challenge, steps: [] }) : '';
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
