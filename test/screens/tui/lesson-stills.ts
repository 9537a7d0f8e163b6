/**
 * Plays a lesson on a simulated cluster, and captures the terminal UI each time it waits for the
 * student.
 */

import assert from 'node:assert/strict';
import { createWorld } from '../../../src/engines/world/index.ts';
import { LessonGuide } from '../../../src/programs/cli/cluster/lesson/lesson-guide.ts';
import {
  type Lesson,
  type LessonCard,
  LessonPace,
  runLesson,
} from '../../../src/screens/lesson/index.ts';
import { compose } from '../../../src/screens/tui/layout/compose.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';
import type { GuideText } from '../../../src/screens/tui/panels/guide.ts';
import type { Scene } from '../../../src/screens/tui/scene.ts';
import type { Line } from '../../../src/screens/tui/terminal/paint.ts';
import { SimulatedLessonCluster } from '../../../src/screens/web/page/lesson/lesson-cluster.ts';
import { sceneOf } from './panel-fixtures.ts';

export interface Still {
  readonly card: LessonCard;
  readonly text: GuideText;
  readonly scene: Scene;
}

/**
 * The simulated student always picks the wrong choice with the longest text. `stills` grows as the
 * lesson runs.
 */
export async function stillsOf(lesson: Lesson, stills: Still[] = []): Promise<Still[]> {
  let world = createWorld({ seed: 1 });
  const commands = new Map<string, string>();
  // Advance the lesson by faking the end of its auto-advance delay. Real key presses would be slowed down by the guard
  // against accidental presses.
  const pace = new LessonPace(0);
  const presses: true[] = [];
  pace.isOver = () => presses.splice(0).length > 0;
  const guide = new LessonGuide(() => world.view, pace, true);
  const keepAndContinue = () => {
    const [card, text, last] = [guide.card, guide.current(), stills.at(-1)?.card];
    if (!card || !text || !/asking|answered/.test(card.phase)) return;
    if (last?.number !== card.number || last.phase !== card.phase) {
      const scene = sceneOf(world.view, { commands: new Map(commands) });
      stills.push({
        card,
        text,
        scene: { ...scene, isGuided: true, hiddenOrder: card.hiddenOrder },
      });
    }
    const { choices = [], rebuttals = [], correct } = lesson.steps[card.number - 1] ?? {};
    const lengths = choices.map((one, at) => (at === correct ? 0 : (one + rebuttals[at]).length));
    if (card.isOpen) guide.predict(lengths.indexOf(Math.max(...lengths)));
    presses.push(true);
  };
  const cluster = new SimulatedLessonCluster({
    world: () => world,
    replaceWorld: (next) => {
      world = next;
      commands.clear();
    },
    untilChange: async (isExpected) => {
      guide.isHurried = true;
      if (world.view.speed > 0) world.advance(20);
      await new Promise(setImmediate);
      if (!isExpected) keepAndContinue();
    },
    takeStudentActions: () => [],
  });
  const read = cluster.readContents.bind(cluster);
  cluster.readContents = async (node) => {
    const contents = await read(node);
    for (const { index, term, change, command } of contents?.entries ?? [])
      commands.set(`${index} ${term}`, change ?? command);
    return contents;
  };
  await cluster.renew(lesson.settings);
  const options = { isAuto: false, stepTimeoutMs: 30_000, signal: AbortSignal.timeout(60_000) };
  const outcome = await runLesson(lesson, cluster, guide, options);
  assert.equal(
    outcome.type,
    'done',
    JSON.stringify([lesson.name, outcome, stills.at(-1)?.card.step]),
  );
  return stills;
}

/** Returns the lines of a lesson slide, which has no panel borders, before they are truncated to the terminal's width. */
export function slideScreen({ scene, text }: Still, size: Size): Line[] {
  const { title, status, keys } = compose(scene, text, size);
  return [...title, ...status, keys];
}
