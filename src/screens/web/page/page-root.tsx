/** The web UI's root component. Shows a live cluster, its recorded past, or a recording file dropped on the page. */

import { type ReactNode, useCallback, useSyncExternalStore } from 'react';
import { ClusterPage } from './cluster-page.tsx';
import { Problem } from './panels/problem.tsx';
import type { LiveCluster } from './sources/live-cluster.ts';
import { useRecording } from './sources/use-recording.ts';
import { playbackTimeline } from './time/playback.tsx';
import type { TimelineProps, WholeRun } from './time/timeline.tsx';

/** The name of the recording that the page makes of the live cluster. */
const tapeName = 'tape';

export function PageRoot({ live }: { live: LiveCluster }): ReactNode {
  const { recorded, problem, open, leave, setProblem } = useRecording();
  const goBack = useCallback(
    (dateMs: number) => {
      const { tape, commands } = live;
      const cluster = recorded ?? (tape && open(tapeName, tape.text(), 0, commands));
      cluster?.pauseAtDate(dateMs);
    },
    [live, recorded, open],
  );
  const cluster = recorded ?? live;
  const { view, trouble, mayAct } = useSyncExternalStore(cluster.subscribe, cluster.state);
  if (!view) return <p className="waiting">{trouble ?? 'Looking for the cluster …'}</p>;
  const timeline = recorded
    ? playbackTimeline({ cluster: recorded, leaveText: 'Back to now', onLeave: leave })
    : liveTimeline(live, (text, t) => open(tapeName, text, t, live.commands));
  // The live cluster knows more about its rate of writes than its recording does.
  const whole = (!recorded || recorded.name === tapeName) && wholeRunOf(live);
  return (
    <>
      {trouble && (
        <p className="trouble" role="alert">
          {trouble}
        </p>
      )}
      {problem && !trouble && <Problem text={problem} onClose={() => setProblem(null)} />}
      <ClusterPage
        cluster={cluster}
        view={view}
        mayAct={mayAct}
        isViewer={!live.state().mayAct && !live.state().trouble}
        timeline={timeline && { ...timeline, whole: whole || timeline.whole }}
        onGoBack={goBack}
        present={live}
        onReturn={recorded ? leave : undefined}
      />
    </>
  );
}

function wholeRunOf(live: LiveCluster): WholeRun | null {
  const { view, run } = live.state();
  return view && { run, view, dateMs: live.dateMs() };
}

/** `onGoBack` gets the recording so far, and the position in it to show. */
function liveTimeline(
  live: LiveCluster,
  onGoBack: (recording: string, t: number) => void,
): TimelineProps | null {
  const [{ tape }, whole] = [live, wholeRunOf(live)];
  if (!tape || !whole) return null;
  const { durationMs } = tape;
  return {
    ...{ whole, durationMs, positionMs: durationMs },
    startDateMs: whole.dateMs - durationMs,
    kind: live.state().trouble ? 'ended' : 'live',
    onSeek: (t) => onGoBack(tape.text(), t),
  };
}
