/** Shows the challenge named in the URL, or the list of challenges. Keeps the player's steps in the URL. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '../../../core/base/index.ts';
import { Problem, ThemeButton } from '../../../screens/web/page/index.ts';
import { challenges, stepsOfText } from '../../harness/index.ts';
import { fromChallengeLink } from './challenge-link.ts';
import { ChallengePage } from './challenge-page.tsx';
import type { ChallengeReplay } from './replay-view.tsx';
import { resumingLink } from './resuming-link.ts';
import { usePlace } from './use-place.ts';

function positionAt(link: string) {
  try {
    return { position: fromChallengeLink(link), linkProblem: null };
  } catch (error) {
    return { position: null, linkProblem: `This link does not work: ${thrownMessage(error)}.` };
  }
}

export function ChallengesPage(): ReactNode {
  const place = usePlace<ChallengeReplay>();
  const opened = useMemo(() => positionAt(place.link), [place.link]);
  const { position } = opened;
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => setProblem(opened.linkProblem), [opened]);
  return (
    <>
      {problem && <Problem text={problem} onClose={() => setProblem(null)} />}
      {position ? (
        <ChallengePage
          key={position.challenge.name}
          {...position}
          place={place}
          onProblem={setProblem}
        />
      ) : (
        <ChallengeList />
      )}
    </>
  );
}

function ChallengeList(): ReactNode {
  useEffect(() => {
    scrollTo(0, 0);
    document.title = 'Break a rule';
  }, []);
  return (
    <main className="challenge-list">
      <header>
        <h1>Break a rule</h1>
        <ThemeButton />
      </header>
      <p>
        Each challenge removes one rule from Raft. You control the network, the timers and the
        crashes. Show why the rule is there.
      </p>
      <ol>
        {challenges.map((challenge, at) => (
          <li key={challenge.name}>
            <a className="lab-card" href={resumingLink(challenge)}>
              <h2>
                {at + 1}. {challenge.title}
              </h2>
              <p>{challenge.instead}</p>
              <small>
                Section {challenge.section} of the paper. It can be done in{' '}
                {stepsOfText(challenge.solution).length} steps.
              </small>
            </a>
          </li>
        ))}
      </ol>
    </main>
  );
}
