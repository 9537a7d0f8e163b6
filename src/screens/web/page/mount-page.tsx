import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { ignoreDoubleClicks } from './input/double-clicks.ts';
import { freeKeysAfterClicks } from './input/use-keys.ts';
import { SiteBar } from './panels/site-bar.tsx';
import { showControlsIn } from './visible-controls.ts';

export function mountPage(contents: ReactNode): void {
  freeKeysAfterClicks();
  ignoreDoubleClicks();
  const place = document.getElementById('page');
  if (!place) return;
  showControlsIn(place);
  createRoot(place).render(
    <>
      <SiteBar />
      {contents}
    </>,
  );
}
