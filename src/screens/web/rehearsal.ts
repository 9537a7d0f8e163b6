/** Plays a lesson as the simulated page would, but at once and unwatched, to find out whether it runs there. */

import { setTimeout as pause } from 'node:timers/promises';
import { LetoError } from '../../core/base/index.ts';
import { createWorld } from '../../engines/world/index.ts';
import { type Lesson, type LessonEvent, runLesson } from '../lesson/index.ts';
import { SimulatedLessonCluster } from './page/lesson/lesson-cluster.ts';

/** The simulated time between two looks at the cluster, in a lesson that lets time run. */
const lookIntervalMs = 50;
/** The real time after which a step that gets nowhere is given up. Minutes of simulated time fit into it. */
const stepTimeoutMs = 10_000;

interface Stall {
  readonly why: string;
  /** True if the step has no action to perform, so it may be waiting for one that the student is to think of. */
  readonly mayNeedStudent: boolean;
}

/** Resolves with null if the lesson runs to its end. */
export async function rehearse(lesson: Lesson): Promise<Stall | null> {
  let world = createWorld();
  const cluster = new SimulatedLessonCluster({
    world: () => world,
    replaceWorld: (next) => {
      world = next;
    },
    untilChange: async () => {
      if (world.view.speed > 0) world.advance(lookIntervalMs);
      await pause(0);
    },
    takeStudentActions: () => [],
  });
  let [step, hasActed] = [1, false];
  const emit = (event: LessonEvent) => {
    if (event.type === 'step') [step, hasActed] = [event.number, false];
    hasActed ||= event.type === 'did';
  };
  const ui = { pausesAfterSteps: false, emit, takeRequest: () => 'go' as const };
  const options = { isAuto: true, stepTimeoutMs, signal: new AbortController().signal };
  try {
    await cluster.renew(lesson.settings);
    const outcome = await runLesson(lesson, cluster, ui, options);
    if (outcome.type === 'done') return null;
    return { why: outcome.why, mayNeedStudent: outcome.type === 'timedOut' && !hasActed };
  } catch (error) {
    if (!(error instanceof LetoError)) throw error;
    return {
      why: `step ${step} of ${lesson.steps.length}: ${error.message}`,
      mayNeedStudent: false,
    };
  }
}
