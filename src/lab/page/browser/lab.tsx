/** The entry point of the lab's page. Replays the failure embedded in the document, or else shows the challenges. */

import type { ReactNode } from 'react';
import { mountPage, unpackedText } from '../../../screens/web/page/index.ts';
import { playbackId, playbackOfTable } from '../playback.ts';
import { ChallengesPage } from './challenges-page.tsx';
import { FailurePage } from './failure-page.tsx';

async function contents(): Promise<ReactNode> {
  const packed = document.getElementById(playbackId);
  if (!packed) return <ChallengesPage />;
  try {
    const table = await unpackedText(JSON.parse(packed.textContent));
    return <FailurePage {...playbackOfTable(JSON.parse(table))} />;
  } catch {
    return <p className="waiting">This file is damaged. Run leto-cluster lab check again.</p>;
  }
}

mountPage(await contents());
