/** The public API of the guided lessons and of the runner. It runs in browsers too. */

export type { Lesson, LessonSettings } from './lesson.js';
export { LessonBoard } from './lesson-board.js';
export { type LessonCard, lessonCard } from './lesson-card.js';
export { type DeskState, LessonDesk, type LessonWish } from './lesson-desk.js';
export type {
  Deed,
  LessonCluster,
  LessonRequest,
  LessonUi,
  SentCommands,
} from './lesson-environment.js';
export type { LessonEvent, LessonOutcome, TimedLessonEvent } from './lesson-events.js';
export { LessonPace } from './lesson-pace.js';
export type { NodeContents } from './lesson-scene.js';
export { parseLesson } from './parse-lesson.js';
export { presenterNotes } from './presenter-notes.js';
export { renderLessonReport } from './report.js';
export { runLesson } from './run-lesson.js';
