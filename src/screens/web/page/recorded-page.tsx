/** The part of a report that plays: it takes the place of the text, and gives it back. */

import { type ReactNode, useEffect, useState } from 'react';
import { RecordedCluster } from './sources/recorded-cluster.js';
import { unpackedText } from './sources/unpacked-text.js';
import { Playing } from './time/playing.js';

/** The element in which a report holds its recording, compressed and in base64. */
export const recordingId = 'recording';

export function RecordedPage({ recording }: { recording: HTMLElement }): ReactNode {
  const [world, setWorld] = useState<RecordedCluster | null>(null);
  const play = () =>
    void unpackedText(recording.textContent).then((text) => setWorld(openReport(text)));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the address asks for it once.
  useEffect(() => {
    if (location.hash === '#play') play();
  }, []);
  useEffect(() => showReport(world === null), [world]);
  if (world) return <Playing world={world} leaveText="Report" onLeave={() => setWorld(null)} />;
  return (
    <button type="button" className="play-report" onClick={play}>
      Play this run
    </button>
  );
}

function openReport(text: string): RecordedCluster {
  return new RecordedCluster('the recording in this report', text);
}

/** Shows either the text or what plays, each with its own style sheet. */
function showReport(isShown: boolean): void {
  for (const element of document.querySelectorAll<HTMLStyleElement>('style[data-for]')) {
    const isForReport = element.dataset.for === 'report';
    element.media = isForReport === isShown ? 'all' : 'not all';
  }
  const text = document.querySelector<HTMLElement>('body > main');
  if (text) text.hidden = !isShown;
}
