/** Runs lessons in the web UI instead of the terminal. The web UI handles moving on to the next lesson. */

import { setTimeout as pause } from 'node:timers/promises';
import {
  LessonController,
  type LessonOutcome,
  type LessonPace,
  type TimedLessonEvent,
} from '../../../../screens/lesson/index.ts';
import type { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { announcePage, showPageLine, startPage, type WebFlags } from '../show/web-page.ts';
import { sendCommandToNode } from '../verbs/send-command-to-node.ts';
import { toLessonCluster } from './lesson-cluster.ts';
import { readLessons } from './lesson-files.ts';
import type { LessonHost } from './lesson-host.ts';
import type { LessonStart } from './lesson-start.ts';

export interface PageTeaching extends LessonStart {
  /** Hosts the lesson's cluster, which must already be ready. */
  readonly host: LessonHost;
  readonly shutdown: ProcessShutdown;
  readonly flags: WebFlags & { readonly json: boolean };
  /** The timer that advances the lesson with `--auto`. Null when the student advances it. */
  readonly pace: LessonPace | null;
  readonly onEvent: (event: TimedLessonEvent) => void;
}

/** How often to poll whether the reading time for the lesson's final text is over. */
export const endIntervalMs = 100;

/**
 * Serves lessons in the web UI until shutdown or, with `--auto`, until the given ones end. Resolves with the outcome
 * of the last lesson that ran.
 * @throws {LetoError} LETO_PORT_TAKEN or LETO_BAD_OPTION when the page's address cannot be used
 */
export async function teachOnPage(teaching: PageTeaching): Promise<LessonOutcome> {
  const { lesson, later, host, shutdown, flags, pace, onEvent } = teaching;
  // A teacher's file takes the place of the built-in lesson of the same name.
  const lessons = [...new Map([...readLessons(), lesson].map((one) => [one.name, one])).values()];
  const cluster = toLessonCluster(host, shutdown.signal);
  const controller = new LessonController({ lessons, cluster, pace, onEvent });
  const page = await startPage(flags, {
    cluster: host,
    connect: host.connect,
    sendCommand: (line) => sendCommandToNode(host, line, host.connect),
    lessons: controller,
  });
  try {
    for (const line of await announcePage(page, flags)) showPageLine(line, flags);
    const first = controller.teach(lesson, teaching.isWorkshop, teaching.firstStep);
    await Promise.race([shutdown.untilRequested(), pace ? first : untilFailed(first)]);
    for (; pace && !shutdown.signal.aborted; await pause(endIntervalMs)) {
      const { isWorkshop, isOver, current } = controller.state();
      if (!pace.isOver() || (isWorkshop && !isOver)) continue;
      if (!isWorkshop || current === (later.at(-1) ?? lesson).name) break;
      controller.take({ type: 'ask', request: 'go' });
    }
    return (await controller.close()) ?? (await first);
  } finally {
    await page?.close({ hasClusterEnded: true });
  }
}

/** Rejects if `work` rejects, and never resolves. */
async function untilFailed(work: Promise<unknown>): Promise<never> {
  await work;
  return new Promise(() => {});
}
