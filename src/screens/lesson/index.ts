/** The public API of the guided lessons and their runner. This code also runs in browsers. */

export type { Audience, ViewerRequest } from './audience.ts';
export { type Lesson, type LessonSettings, needsRedis } from './lesson.ts';
export {
  type CardAction,
  type CardChoice,
  isDriving,
  type LessonCard,
  lessonCard,
  verdictText,
} from './lesson-card.ts';
export {
  type ControllerRequest,
  type ControllerState,
  LessonController,
  type LessonProgress,
} from './lesson-controller.ts';
export { LessonDisplay } from './lesson-display.ts';
export type {
  LessonCluster,
  LessonRequest,
  LessonUi,
  SentCommands,
  StudentAction,
} from './lesson-environment.ts';
export type { LessonEvent, LessonOutcome, TimedLessonEvent } from './lesson-events.ts';
export { LessonPace } from './lesson-pace.ts';
export type { NodeContents } from './lesson-scene.ts';
export { corePathEndText, LessonTranscript } from './lesson-transcript.ts';
export { parseLesson } from './parse-lesson.ts';
export { scoreText } from './predictions.ts';
export { PressGuard } from './press-guard.ts';
export { type ProseBlock, proseBlocks, proseSpans } from './prose.ts';
export { noReply } from './replies.ts';
export { renderLessonReport } from './report.ts';
export { runLesson } from './run-lesson.ts';
export { workshop, workshopIn } from './workshop.ts';
