/** Gives lessons on the page instead of in the terminal. The page goes on to the next lesson by itself. */

import { setTimeout as pause } from 'node:timers/promises';
import {
  type Lesson,
  LessonDesk,
  type LessonOutcome,
  type LessonPace,
  type TimedLessonEvent,
} from '../../../../screens/lesson/index.js';
import type { ProcessShutdown } from '../../shell/process-shutdown.js';
import { announcePage, showPageLine, startPage, type WebFlags } from '../show/web-page.js';
import { toLessonCluster } from './lesson-cluster.js';
import { readLessons } from './lesson-files.js';
import type { LessonHost } from './lesson-host.js';

interface PageTeaching {
  readonly lesson: Lesson;
  /** Has a cluster that is ready. */
  readonly stage: LessonHost;
  readonly shutdown: ProcessShutdown;
  readonly flags: WebFlags & { readonly json: boolean };
  /** Null when a student sets the pace. */
  readonly pace: LessonPace | null;
  readonly onEvent: (event: TimedLessonEvent) => void;
}

/** How often to look whether the end has been read. */
const endIntervalMs = 100;

/**
 * Resolves with the outcome of the last lesson: with a pace when the first one has ended, otherwise when a
 * signal arrives.
 * @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION for the address of the page
 */
export async function teachOnPage(teaching: PageTeaching): Promise<LessonOutcome> {
  const { lesson, stage, shutdown, flags, pace, onEvent } = teaching;
  const own = readLessons();
  const lessons = own.some(({ name }) => name === lesson.name) ? own : [...own, lesson];
  const cluster = toLessonCluster(stage, shutdown.signal);
  const desk = new LessonDesk({ lessons, cluster, pace, onEvent });
  const page = await startPage(flags, {
    cluster: stage,
    sendCommand: (line) => stage.sendCommand(line),
    lessons: desk,
  });
  try {
    for (const line of await announcePage(page, flags)) showPageLine(line, flags);
    const first = desk.teach(lesson);
    await Promise.race([shutdown.untilRequested(), pace ? first : untilFailed(first)]);
    while (pace && !shutdown.signal.aborted && !pace.isOver()) await pause(endIntervalMs);
    return (await desk.close()) ?? (await first);
  } finally {
    await page?.close();
  }
}

/** Rejects as the promise does, and never resolves. */
async function untilFailed(work: Promise<unknown>): Promise<never> {
  await work;
  return new Promise(() => {});
}
