/** Scrolls the cluster diagram back into view when the user presses a lesson button, as is needed on phones. */

import { useEffect } from 'react';

/** How much of the cluster diagram may be scrolled off the top of the screen while it still counts as visible. */
export const hiddenShareMax = 0.5;

/** Scrolls back to the node drawing when a lesson button is clicked. */
export function useStageInView(): void {
  useEffect(() => {
    const follow = ({ target }: MouseEvent) => {
      if (!(target instanceof Element && target.closest('.lesson button'))) return;
      const stage = document.querySelector('.stage')?.getBoundingClientRect();
      if (stage && -stage.top > hiddenShareMax * stage.height) scrollTo({ top: 0 });
    };
    // Use the capture phase to run before React, which may replace the button.
    addEventListener('click', follow, { capture: true });
    return () => removeEventListener('click', follow, { capture: true });
  }, []);
}
