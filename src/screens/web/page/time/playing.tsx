/** The page for playing a recording when there is no live cluster. */

import { type ReactNode, useSyncExternalStore } from 'react';
import { ClusterPage } from '../cluster-page.js';
import type { RecordedCluster } from '../sources/recorded-cluster.js';
import { PlaybackTimeline } from './timelines.js';

interface PlayingProps {
  readonly world: RecordedCluster;
  readonly leaveText: string;
  readonly onLeave: () => void;
}

export function Playing({ world, leaveText, onLeave }: PlayingProps): ReactNode {
  const { view, playback } = useSyncExternalStore(world.subscribe, world.state);
  if (!view || !playback) return null;
  const timeline = (
    <PlaybackTimeline world={world} playback={playback} leaveText={leaveText} onLeave={onLeave} />
  );
  return (
    <ClusterPage
      world={world}
      view={view}
      mayAct={false}
      timeline={timeline}
      onGoBack={world.pauseAtDate}
    />
  );
}
