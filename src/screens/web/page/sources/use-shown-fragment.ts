/** Lets a page of the same site, which has this one in a frame, ask for a link to what it shows. */

import { useEffect } from 'react';

/** docs/.vitepress/theme/live-cluster.js calls `shownFragment` on the frame's window. */
export function useShownFragment(shownFragment: () => Promise<string>): void {
  useEffect(() => {
    Object.assign(window, { shownFragment });
    return () => void Reflect.deleteProperty(window, 'shownFragment');
  }, [shownFragment]);
}
