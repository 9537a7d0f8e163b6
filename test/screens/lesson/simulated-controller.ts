/** Opens the first of a few equal lessons on a simulated cluster, with mocked timers. */

import type { TestContext } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { parseVerbLine } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import {
  type Lesson,
  type LessonCard,
  LessonController,
  parseLesson,
  type StudentAction,
  type TimedLessonEvent,
  workshop,
} from '../../../src/screens/lesson/index.ts';
import { SimulatedLessonCluster } from '../../../src/screens/web/page/lesson/lesson-cluster.ts';
import { endWithTest } from '../../helpers/resources.ts';

export const frame = ['do: n1> set a 1', 'until: `SET a 1` is applied on n2'];
export const question = [
  'question: So?',
  'choice: No',
  'why not: It is.',
  'right choice: Yes',
  'answer: So.',
];
export const write = [...frame, ...question];
/** One of the writes that the key `w` starts. */
export const backgroundWrite = 'SADD trickle:0123abcd 1';

export function openController(
  version: number,
  t: TestContext,
  ...steps: readonly (readonly string[])[]
) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const texts = steps.map(
    (items) => `## S\n\nLook.\n\n${items.map((one) => `- ${one}\n`).join('')}`,
  );
  const lessons = [...workshop.lessons, 'other']
    .sort()
    .map((name) =>
      parseLesson(
        `# ${name}\n\nT.\n\n- version: ${version}\n- cluster: --slow-heartbeats\n\n${texts.join('\n')}`,
        name,
        name,
      ),
    );
  const { controller, ...controls } = controllerWith(t, lessons);
  controller.take({ type: 'begin', name: 'basics', isWorkshop: true });
  const press = (afterMs = 5000) => {
    t.mock.timers.tick(afterMs);
    controller.take({ type: 'ask', request: 'go' });
  };
  const offers = async (text: string): Promise<LessonCard> => {
    for (;;) {
      await turn();
      t.signal.throwIfAborted();
      const { card } = controller.state();
      if (card?.actions[0]?.text === text) return card;
    }
  };
  return { controller, lessons, press, offers, ...controls };
}

/** Returns a controller on which no lesson has begun, and the student's ways to act on its cluster. */
export function controllerWith(t: TestContext, lessons: readonly Lesson[]) {
  let world = createWorld();
  const typed: StudentAction[] = [];
  const cluster = new SimulatedLessonCluster({
    world: () => world,
    replaceWorld: (next) => {
      world = next;
    },
    untilChange: () => turn(),
    takeStudentActions: () => typed.splice(0),
  });
  const events: TimedLessonEvent[] = [];
  const onEvent = (event: TimedLessonEvent) => events.push(event);
  const controller = endWithTest(
    t,
    new LessonController({ lessons, cluster, pace: null, onEvent }),
  );
  const act = (verb: string) => {
    world.act(parseVerbLine(verb));
    typed.push({ command: `leto-cluster ${verb}`, reply: null });
  };
  const send = (node: string, line: string) => {
    world.request(node, line);
    typed.push({ command: `${node}> ${line}`, reply: null });
  };
  return { controller, act, send, typed, events, view: () => world.view };
}
