/** The welcome panel of a new simulation: what Raft is, and two things to try. */

import type { ReactNode } from 'react';
import { challengesUrlName } from '../../lessons-id.ts';
import type { TeachingCluster } from '../sources/shown-cluster.ts';

interface WelcomeProps {
  readonly cluster: TeachingCluster;
  readonly onKillLeader: () => void;
}

export function Welcome({ cluster, onKillLeader }: WelcomeProps): ReactNode {
  const first = cluster.state().lessons?.lessons[0];
  const challenges = document.querySelector<HTMLMetaElement>(`meta[name=${challengesUrlName}]`);
  return (
    <section className="welcome" aria-label="Welcome">
      <h2>Raft</h2>
      <p>These servers elect a leader and agree on one log, even when some of them fail.</p>
      <div>
        {first && (
          <button
            type="button"
            className="primary"
            title={first.title}
            onClick={() => cluster.teach({ type: 'begin', name: first.name })}
          >
            Start the first lesson
          </button>
        )}
        <button type="button" onClick={onKillLeader}>
          Kill the leader
        </button>
        {challenges && <a href={challenges.content}>Know Raft already? Break a rule</a>}
      </div>
    </section>
  );
}
