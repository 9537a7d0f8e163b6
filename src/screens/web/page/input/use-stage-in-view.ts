/** On a phone the page scrolls, so a lesson's button can be pressed while the stage is out of view. */

import { useEffect } from 'react';

/** The share of the stage's height that may be above the screen, as it is while somebody reads the logs. */
export const hiddenShareMax = 0.5;

/** Scrolls back to the stage when a lesson goes on. */
export function useStageInView(): void {
  useEffect(() => {
    const follow = ({ target }: MouseEvent) => {
      if (!(target instanceof Element && target.closest('.lesson button'))) return;
      const stage = document.querySelector('.stage')?.getBoundingClientRect();
      if (stage && -stage.top > hiddenShareMax * stage.height) scrollTo({ top: 0 });
    };
    // Before React, which may replace the button.
    addEventListener('click', follow, { capture: true });
    return () => removeEventListener('click', follow, { capture: true });
  }, []);
}
