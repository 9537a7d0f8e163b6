/** Scrolls what a lesson is about into view on phones, where the lesson's text could cover it or push it away. */

import { useEffect } from 'react';
import type { LessonCard } from '../../../lesson/index.js';
import { prefersReducedMotion } from '../stage/use-flights.js';

/** How much of the cluster diagram may be scrolled off the top of the screen while it still counts as visible. */
const hiddenShareMax = 0.5;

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

/** On phones, scrolls the log table into view while a lesson's explanation would cover it, and back afterwards. */
export function useLogsInView(card: LessonCard | null | undefined): void {
  const answered = card?.phase === 'answered' && (card.look ?? 'logs') === 'logs' && card.step;
  useEffect(() => {
    if (!answered) return;
    const top = scrollForLogs();
    if (top <= scrollY) return;
    scrollTo({ top, behavior: prefersReducedMotion() ? 'instant' : 'smooth' });
    return () => scrollTo({ top: 0 });
  }, [answered]);
}

/** Returns the scroll position that uncovers the logs, or 0 if the lesson is laid out beside them. */
function scrollForLogs(): number {
  const [lesson, logs, stage] = ['.lesson', '.history .logs table', '.stage'].map((selector) =>
    document.querySelector(selector),
  );
  if (!lesson || !logs || !stage || getComputedStyle(lesson).position !== 'sticky') return 0;
  const covered = logs.getBoundingClientRect().bottom - lesson.getBoundingClientRect().top;
  const { top, height } = stage.getBoundingClientRect();
  return scrollY + Math.min(covered, top + hiddenShareMax * height);
}
