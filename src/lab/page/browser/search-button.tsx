/** The "Find it for me" button. Runs the solution search in time slices until it ends or is stopped. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { type FoundSolution, playChallenge, SolutionSearch } from '../../harness/index.ts';
import type { ChallengePosition } from './challenge-link.ts';

/** The search yields to the browser after this long. */
const sliceMs = 25;

interface SearchButtonProps extends ChallengePosition {
  readonly onFound: (found: FoundSolution) => void;
  readonly onProblem: (text: string) => void;
}

export function SearchButton(props: SearchButtonProps): ReactNode {
  const { challenge, steps, onFound, onProblem } = props;
  // The search runs in short time slices. After each, a new state object triggers a render and the next slice.
  const [running, setRunning] = useState<{ readonly search: SolutionSearch } | null>(null);
  const isWon = useMemo(() => playChallenge(challenge, steps).win !== null, [challenge, steps]);
  useEffect(() => {
    if (!running) return;
    const { search } = running;
    const timer = setTimeout(() => {
      const untilMs = performance.now() + sliceMs;
      let result = search.proceed();
      while (result === 'searching' && performance.now() < untilMs) result = search.proceed();
      setRunning(result === 'searching' ? { search } : null);
      if (result === null) onProblem('The search found nothing. The hints end with a solution.');
      else if (result !== 'searching') onFound(result);
    });
    return () => clearTimeout(timer);
  }, [running, onFound, onProblem]);
  if (isWon) return null;
  const toggle = () =>
    setRunning(running ? null : { search: new SolutionSearch(challenge, steps) });
  return (
    <>
      <button type="button" title="Searches on from your last step" onClick={toggle}>
        {running ? 'Stop searching' : 'Find it for me'}
      </button>
      {running && (
        <p className="searching">
          {running.search.tries} runs tried
          {running.search.hasStartedOver && ', now from the start'} …
        </p>
      )}
    </>
  );
}
