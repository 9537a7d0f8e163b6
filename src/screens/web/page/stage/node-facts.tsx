/** What a lesson shows of a node both on the stage and beside its log: its indexes, configuration and sessions. */

import type { ReactNode } from 'react';
import type { ShownConfiguration, Slide, SlideRow } from '../../../picture/index.ts';

export function NodeFacts({ slide, row }: { slide: Slide; row: SlideRow }): ReactNode {
  const { node, progress, configuration } = row;
  const sessions = (slide.shows('sessions') && node.store?.sessions) || [];
  return (
    <>
      {progress.map(({ name, before, now }) => (
        <p key={name} className="progress" data-changed={before !== null}>
          {name} {before !== null && `${before} → `}
          <b>{now}</b>
        </p>
      ))}
      {configuration && <Configuration {...configuration} />}
      {sessions.map(({ id, serial, reply }) => (
        <p key={`${id} ${serial}`} className="session">
          session {id} <b className="serial">#{serial}</b> saved reply{' '}
          <b className="saved">{reply}</b>
        </p>
      ))}
    </>
  );
}

function Configuration({ voters, learners, majority }: ShownConfiguration): ReactNode {
  return (
    <p className="configuration">
      <span className="voters">
        {voters.map(({ id, isReachable }) => (
          <b key={id} data-reachable={isReachable} title={isReachable ? 'voter' : 'out of reach'}>
            {id}
          </b>
        ))}
      </span>{' '}
      {learners.length > 0 && <span className="learners">learner {learners.join(' ')}</span>}{' '}
      <span>{majority}</span>
    </p>
  );
}
