/** Shows the challenge named in the URL, or the list of challenges. Keeps the player's steps in the URL. */

import { type ReactNode, useEffect, useState } from 'react';
import { thrownMessage } from '../../../core/base/index.ts';
import { Problem, ThemeButton } from '../../../screens/web/page/index.ts';
import { challenges, type LabStep, stepsOfText } from '../../harness/index.ts';
import { type ChallengePosition, fromChallengeLink, toChallengeLink } from './challenge-link.ts';
import { ChallengePage } from './challenge-page.tsx';

interface Opened {
  readonly position: ChallengePosition | null;
  readonly problem: string | null;
  /** Counts navigations. Used as a React key, so that each one resets the hints and any replay. */
  readonly visit: number;
}

function openAddress(visit: number): Opened {
  try {
    return { position: fromChallengeLink(location.hash), problem: null, visit };
  } catch (error) {
    return { position: null, problem: `This link does not work: ${thrownMessage(error)}.`, visit };
  }
}

export function ChallengesPage(): ReactNode {
  const [opened, setOpened] = useState(() => openAddress(0));
  useEffect(() => {
    const follow = () => {
      scrollTo(0, 0);
      setOpened(({ visit }) => openAddress(visit + 1));
    };
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const { position, problem, visit } = opened;
  const setProblem = (text: string | null) => setOpened({ ...opened, problem: text });
  const setSteps = (steps: readonly LabStep[]) => {
    if (!position) return;
    const next = { ...position, steps };
    setOpened({ position: next, problem: null, visit });
    // Do this last: Safari throws if the URL changes too often, and the state update above must not be lost.
    history.replaceState(null, '', toChallengeLink(next));
  };
  return (
    <>
      {problem && <Problem text={problem} onClose={() => setProblem(null)} />}
      {position ? (
        <ChallengePage key={visit} {...position} onSteps={setSteps} onProblem={setProblem} />
      ) : (
        <ChallengeList />
      )}
    </>
  );
}

function ChallengeList(): ReactNode {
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
            <a className="lab-card" href={toChallengeLink({ challenge, steps: [] })}>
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
