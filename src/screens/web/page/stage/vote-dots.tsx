/** A candidate's tally, with a dot for each voter. */

import type { ReactNode } from 'react';
import type { Vote } from '../../../picture/index.ts';

export function VoteDots({ votes }: { readonly votes: readonly Vote[] }): ReactNode {
  return (
    <span className="vote-dots">
      {votes.map(({ voter, isYes }) => (
        <span key={voter}>
          <b data-yes={isYes}>{isYes !== null && (isYes ? '✓' : '✗')}</b>
          {voter}
        </span>
      ))}
    </span>
  );
}
