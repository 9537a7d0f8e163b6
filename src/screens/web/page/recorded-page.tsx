/** The pages that play a recording when there is no live cluster. */

import { type ReactNode, useEffect, useSyncExternalStore } from 'react';
import { ClusterPage } from './cluster-page.tsx';
import { Problem } from './panels/problem.tsx';
import { unpackedText } from './sources/unpacked-text.ts';
import { useRecording } from './sources/use-recording.ts';
import { type PlaybackProps, playbackTimeline } from './time/playback.tsx';

/** The id of the element in which a report embeds its recording, gzipped and in base64. */
export const recordingId = 'recording';

const ownName = 'the recording in this report';

/** The fragment with which `replay --web` starts the player: `#play`, or with `--at`, `#play=<milliseconds>`. */
const playLink = /^#play(?:=(\d+(?:\.\d+)?))?$/;

/**
 * Adds a "Play this run" button to an HTML report, and switches between the report and the player. The player also
 * takes a recording that is dropped on the page.
 */
export function RecordedPage({ recording }: { recording: HTMLElement }): ReactNode {
  const { recorded, problem, open, leave, setProblem } = useRecording();
  const play = (fromMs: number) =>
    void unpackedText(recording.textContent).then((text) => open(ownName, text, fromMs));
  // biome-ignore lint/correctness/useExhaustiveDependencies: #play starts the player only on load.
  useEffect(() => {
    const link = playLink.exec(location.hash);
    if (link) play(Number(link[1] ?? 0));
  }, []);
  useEffect(() => showReport(recorded === null), [recorded]);
  // The report is not about a dropped recording, so the button must not say that it is.
  const leaveText = recorded?.name === ownName ? 'Report' : 'Report of the first run';
  return (
    <>
      {problem && <Problem text={problem} onClose={() => setProblem(null)} />}
      {recorded ? (
        <Playing cluster={recorded} leaveText={leaveText} onLeave={leave} />
      ) : (
        <button type="button" className="play-report" onClick={() => play(0)}>
          Play this run
        </button>
      )}
    </>
  );
}

/** Shows either the static report or the player, and enables the matching style sheet. */
function showReport(isShown: boolean): void {
  for (const element of document.querySelectorAll<HTMLStyleElement>('style[data-for]')) {
    const isForReport = element.dataset.for === 'report';
    element.media = isForReport === isShown ? 'all' : 'not all';
  }
  const text = document.querySelector<HTMLElement>('body > main');
  if (text) text.hidden = !isShown;
}

export function Playing(props: PlaybackProps): ReactNode {
  const { cluster } = props;
  const { view } = useSyncExternalStore(cluster.subscribe, cluster.state);
  if (!view) return null;
  return (
    <ClusterPage
      cluster={cluster}
      view={view}
      mayAct={false}
      timeline={playbackTimeline(props)}
      onGoBack={cluster.pauseAtDate}
    />
  );
}
