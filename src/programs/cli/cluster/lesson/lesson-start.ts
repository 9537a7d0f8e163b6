/** Finds the lesson and the step with which the `lesson` subcommand begins, and writes a place as a value of `--step`. */

import { badOption } from '../../../../core/base/index.ts';
import { shownWord } from '../../../../core/control/index.ts';
import {
  type Lesson,
  type LessonEvent,
  workshop,
  workshopIn,
} from '../../../../screens/lesson/index.ts';
import { findLesson, readLessons } from './lesson-files.ts';

export interface LessonStart {
  readonly lesson: Lesson;
  /** The lessons that follow, in the workshop. */
  readonly later: readonly Lesson[];
  readonly isWorkshop: boolean;
  /** The number of the step with which `lesson` begins. */
  readonly firstStep: number;
}

/** @throws {LetoError} LETO_BAD_OPTION for a lesson or a step that does not exist, or whatever `findLesson` throws */
export function lessonStartOf(name: string, step = '1'): LessonStart {
  const parts = name === workshop.name ? workshopIn(readLessons()) : [];
  const isWorkshop = parts.length > 0;
  const course = isWorkshop ? parts : [findLesson(name)];
  const [, part, number] = /^(?:(.+):)?(\d+)$/.exec(step) ?? [];
  const at = part === undefined ? 0 : course.findIndex((one) => one.name === part);
  const [lesson, firstStep] = [course[at], Number(number)];
  if (lesson?.steps[firstStep - 1])
    return { lesson, later: course.slice(at + 1), isWorkshop, firstStep };
  const ranges = course.map(({ name, steps }) =>
    [1, steps.length].map((number) => stepText(name, number, isWorkshop)).join(' to '),
  );
  throw badOption(
    `there is no step ${shownWord(
      step,
      course.map(({ name }) => `${name}:1`),
    )}; give --step ${ranges.join(', ')}`,
  );
}

/** Returns the value of `--step` that continues after these events, or null at the very beginning or end. */
export function stepAfter(events: readonly LessonEvent[], isWorkshop: boolean): string | null {
  const begun = events.findLastIndex(({ type }) => type === 'lesson');
  const lesson = events[begun];
  if (lesson?.type !== 'lesson') return null;
  const last = events.at(-1);
  if (last?.type === 'end' && last.outcome.type === 'done') {
    const next = workshop.lessons.find((_, at) => workshop.lessons[at - 1] === lesson.name);
    return isWorkshop && next ? stepText(next, 1, isWorkshop) : null;
  }
  const { number = 1 } =
    events.slice(begun).findLast((event) => event.type === 'step' || event.type === 'newCluster') ??
    {};
  const isBeginning = number === 1 && (!isWorkshop || lesson.name === workshop.lessons[0]);
  return isBeginning ? null : stepText(lesson.name, number, isWorkshop);
}

function stepText(name: string, number: number, isWorkshop: boolean): string {
  return isWorkshop ? `${name}:${number}` : String(number);
}
