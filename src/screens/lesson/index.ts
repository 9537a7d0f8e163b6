/** The public API of the guided lessons and of the runner. It runs in browsers too. */

export type { Audience, ViewerWish } from './audience.js';
export { type Lesson, type LessonSettings, needsRedis } from './lesson.js';
export { LessonBoard } from './lesson-board.js';
export {
  type CardAction,
  type CardChoice,
  type LessonCard,
  lessonCard,
  verdictText,
} from './lesson-card.js';
export { type DeskState, LessonDesk, type LessonWish } from './lesson-desk.js';
export type {
  Deed,
  LessonCluster,
  LessonRequest,
  LessonUi,
  SentCommands,
} from './lesson-environment.js';
export type { LessonEvent, LessonOutcome, TimedLessonEvent } from './lesson-events.js';
export { corePathEndText, LessonJournal } from './lesson-journal.js';
export { LessonPace } from './lesson-pace.js';
export type { NodeContents } from './lesson-scene.js';
export { parseLesson } from './parse-lesson.js';
export { scoreText } from './predictions.js';
export { type ProseBlock, proseBlocks, proseSpans } from './prose.js';
export { renderLessonReport } from './report.js';
export { runLesson } from './run-lesson.js';
