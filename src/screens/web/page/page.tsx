/** The page's entry point. Shows a recording, a simulation or a live cluster, depending on the URL and document. */

import type { ReactNode } from 'react';
import { type Lesson, parseLesson } from '../../lesson/index.ts';
import { lessonsId } from '../lessons-id.ts';
import { LinkedPage } from './linked-page.tsx';
import { mountPage } from './mount-page.tsx';
import { PageRoot } from './page-root.tsx';
import { RecordedPage, recordingId } from './recorded-page.tsx';
import { LiveCluster } from './sources/live-cluster.ts';
import { tokenOfTab } from './sources/tab-token.ts';

function contents(): ReactNode {
  const recording = document.getElementById(recordingId);
  if (recording) return <RecordedPage recording={recording} />;
  // Reload explicitly, because browsers do not when only the URL fragment changes.
  addEventListener('hashchange', () => location.reload());
  const { hash } = location;
  const lessons = lessonsInDocument();
  // A document with embedded lessons, or one opened from a file, has no live cluster to connect to.
  const isSimulated = lessons.length > 0 || /^#(?:world|lesson)\b/.test(hash);
  if (isSimulated || location.protocol === 'file:') {
    return <LinkedPage fragment={hash} lessons={lessons} />;
  }
  return <PageRoot live={new LiveCluster(tokenOfTab())} />;
}

/** Parses the lessons embedded in the HTML document, which the page runs on a simulated cluster. */
function lessonsInDocument(): readonly Lesson[] {
  const text = document.getElementById(lessonsId)?.textContent ?? '{}';
  const files = Object.entries(JSON.parse(text) as Record<string, string>);
  return files.map(([name, file]) => parseLesson(file, name, name));
}

mountPage(contents());
