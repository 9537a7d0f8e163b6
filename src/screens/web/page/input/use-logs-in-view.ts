/** On a low phone the answer of a lesson covers the logs that it speaks of. */

import { useEffect } from 'react';
import type { LessonCard } from '../../../lesson/index.js';
import { prefersStillness } from '../stage/use-flights.js';
import { hiddenShareMax } from './use-stage-in-view.js';

/** Scrolls the logs out from behind an answer about them, and back when the lesson goes on. */
export function useLogsInView(card: LessonCard | null | undefined): void {
  const answered = card?.phase === 'answered' && (card.look ?? 'logs') === 'logs' && card.step;
  useEffect(() => {
    if (!answered) return;
    const top = scrollForLogs();
    if (top <= scrollY) return;
    scrollTo({ top, behavior: prefersStillness() ? 'instant' : 'smooth' });
    return () => scrollTo({ top: 0 });
  }, [answered]);
}

/** Returns 0 where the lesson stands beside the logs. */
function scrollForLogs(): number {
  const [lesson, logs, stage] = ['.lesson', '.history .logs table', '.stage'].map((selector) =>
    document.querySelector(selector),
  );
  if (!lesson || !logs || !stage || getComputedStyle(lesson).position !== 'sticky') return 0;
  const covered = logs.getBoundingClientRect().bottom - lesson.getBoundingClientRect().top;
  const { top, height } = stage.getBoundingClientRect();
  return scrollY + Math.min(covered, top + hiddenShareMax * height);
}
