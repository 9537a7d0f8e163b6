/** Keeps the log table visible on short phone screens, where the lesson text that explains it could cover it. */

import { useEffect } from 'react';
import type { LessonCard } from '../../../lesson/index.js';
import { prefersReducedMotion } from '../stage/use-flights.js';
import { hiddenShareMax } from './use-stage-in-view.js';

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
