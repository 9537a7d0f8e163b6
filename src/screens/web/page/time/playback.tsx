/** The timeline of a recording, and the controls that play it. */

import type { ReactNode } from 'react';
import { actionOf, type KeyAction, keyTip, speedText } from '../../../../core/control/index.ts';
import { repeatable } from '../input/double-clicks.ts';
import { useKeys } from '../input/use-keys.ts';
import type { RecordedCluster } from '../sources/recorded-cluster.ts';
import type { TimelineProps } from './timeline.tsx';

export interface PlaybackProps {
  readonly cluster: RecordedCluster;
  readonly leaveText: string;
  readonly onLeave: () => void;
}

export function playbackTimeline(props: PlaybackProps): TimelineProps {
  const { player, durationMs, endView } = props.cluster;
  const { positionMs } = player;
  const startDateMs = player.dateMs() - positionMs;
  return {
    ...{ positionMs, durationMs, startDateMs },
    whole: { run: props.cluster, view: endView, dateMs: startDateMs + durationMs },
    onSeek: (t) => player.pauseAt(t),
    children: <PlaybackControls {...props} />,
  };
}

function PlaybackControls({ cluster: { player }, leaveText, onLeave }: PlaybackProps): ReactNode {
  useKeys((key) => {
    const action = actionOf(key, 'replay', 'page');
    if (action) player.control(action);
    return action !== null;
  }, 'first');
  const doing = (action: KeyAction<'replay'>) => ({
    title: keyTip(action, 'replay'),
    onClick: () => player.control(action),
  });
  return (
    <>
      <button type="button" {...doing('playOrPause')}>
        {player.isPlaying ? 'Pause' : 'Play'}
      </button>
      <button type="button" aria-label="Play slower" {...doing('playSlower')} {...repeatable}>
        −
      </button>
      <output aria-label="Speed of the recording">{speedText(player.speed)}</output>
      <button type="button" aria-label="Play faster" {...doing('playFaster')} {...repeatable}>
        +
      </button>
      <button type="button" className="primary" onClick={onLeave}>
        {leaveText}
      </button>
    </>
  );
}
