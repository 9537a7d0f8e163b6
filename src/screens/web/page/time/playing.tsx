/** The page for playing a recording when there is no live cluster. */

import { type ReactNode, useSyncExternalStore } from 'react';
import { ClusterPage } from '../cluster-page.js';
import type { RecordedCluster } from '../sources/recorded-cluster.js';
import { PlaybackTimeline } from './timelines.js';

interface PlayingProps {
  readonly cluster: RecordedCluster;
  readonly leaveText: string;
  readonly onLeave: () => void;
}

export function Playing({ cluster, leaveText, onLeave }: PlayingProps): ReactNode {
  const { view, playback } = useSyncExternalStore(cluster.subscribe, cluster.state);
  if (!view || !playback) return null;
  const timeline = (
    <PlaybackTimeline
      cluster={cluster}
      playback={playback}
      leaveText={leaveText}
      onLeave={onLeave}
    />
  );
  return (
    <ClusterPage
      cluster={cluster}
      view={view}
      mayAct={false}
      timeline={timeline}
      onGoBack={cluster.pauseAtDate}
    />
  );
}
