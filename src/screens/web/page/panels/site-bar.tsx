/** The line above a page of the documentation site, which tells a visitor what this is and where its manual is. */

import type { ReactNode } from 'react';
import { manualUrlName } from '../../lessons-id.ts';

export function SiteBar(): ReactNode {
  const manual = document.querySelector<HTMLMetaElement>(`meta[name=${manualUrlName}]`);
  // In a frame, the page around it has these links.
  if (!manual || window.self !== window.top) return null;
  return (
    <nav className="site-bar" aria-label="Site">
      <a href="./">leto-cluster</a>
      <span>Raft that you can watch and break</span>
      <a href={manual.content}>Manual</a>
    </nav>
  );
}
