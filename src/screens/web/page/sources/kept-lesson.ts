/** The progress in a simulated lesson, as the state of an entry in the tab's history, so that it outlasts a reload. */

import type { LessonProgress } from '../../../lesson/index.ts';

const keptLessonVersion = 1;

interface KeptLesson {
  readonly version: number;
  readonly lesson: LessonProgress | null;
}

export function toLessonState(lesson: LessonProgress | null): KeptLesson {
  return { version: keptLessonVersion, lesson };
}

/** A link that was typed or shared has no state, and its report begins at its step. */
export function keptProgress(state: Partial<KeptLesson> | null): LessonProgress {
  return (state?.version === keptLessonVersion && state.lesson) || { events: [], chosen: null };
}
