/** The events of a simulated lesson, as the state of an entry in the tab's history, so that its report outlasts a reload. */

import type { TimedLessonEvent } from '../../../lesson/index.ts';

const keptLessonVersion = 1;

interface KeptLesson {
  readonly version: number;
  readonly lessonEvents: readonly TimedLessonEvent[];
}

export function toLessonState(lessonEvents: readonly TimedLessonEvent[]): KeptLesson {
  return { version: keptLessonVersion, lessonEvents };
}

/** A link that was typed or shared has no state, and its report begins at its step. */
export function keptLessonEvents(state: Partial<KeptLesson> | null): readonly TimedLessonEvent[] {
  return (state?.version === keptLessonVersion && state.lessonEvents) || [];
}
