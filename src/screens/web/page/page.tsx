/** The start of the page, which shows what its address or its document holds. */

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { freeKeysAfterClicks } from './input/use-keys.js';
import { lessonsInDocument } from './lesson/lesson-texts.js';
import { LinkedPage } from './linked-page.js';
import { PageRoot } from './page-root.js';
import { RecordedPage, recordingId } from './recorded-page.js';
import { LiveCluster } from './sources/live-cluster.js';
import { tokenOfTab } from './sources/tab-token.js';
import { showControlsIn } from './visible-controls.js';

function contents(): ReactNode {
  const recording = document.getElementById(recordingId);
  if (recording) return <RecordedPage recording={recording} />;
  // A browser does not load the page again for an address that differs in its fragment alone.
  addEventListener('hashchange', () => location.reload());
  const { hash } = location;
  const lessons = lessonsInDocument();
  // Neither a document that gives lessons by itself nor a file has a cluster behind it.
  const isSimulated = lessons.length > 0 || /^#(?:world|lesson)\b/.test(hash);
  if (isSimulated || location.protocol === 'file:') {
    return <LinkedPage fragment={hash} lessons={lessons} />;
  }
  return <PageRoot live={new LiveCluster(tokenOfTab())} />;
}

freeKeysAfterClicks();
const place = document.getElementById('page');
if (place) {
  showControlsIn(place);
  createRoot(place).render(contents());
}
