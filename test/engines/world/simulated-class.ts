/**
 * Runs a lesson on a simulated cluster as a class of students would: with pauses for discussion between steps, and
 * optionally by typing the commands.
 */

import { setImmediate } from 'node:timers/promises';
import { type ClusterView, expandWord, parseVerbLine } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import {
  type Lesson,
  type LessonEvent,
  type LessonRequest,
  runLesson,
  type StudentAction,
} from '../../../src/screens/lesson/index.ts';
import type { Direction } from '../../../src/screens/picture/index.ts';
import { SimulatedLessonCluster } from '../../../src/screens/web/page/lesson/lesson-cluster.ts';

/** The simulated time between two checks of the lesson's conditions. */
const pollIntervalMs = 50;

interface ClassOptions {
  /** Returns how long the students pause before they continue, in milliseconds. */
  readonly talkMs?: () => number;
  /** True if the students type the commands of each step, instead of letting the lesson run them. */
  readonly types?: boolean;
  readonly firstStep?: number;
  /** Returns a command that the students type after this lesson event although the lesson did not ask for it, or null. */
  readonly deviation?: (event: LessonEvent) => string | null;
}

export async function runLessonAsClass(
  lesson: Lesson,
  signal: AbortSignal,
  habits: ClassOptions = {},
) {
  let world = createWorld();
  const studentActions: StudentAction[] = [];
  const cluster = new SimulatedLessonCluster({
    world: () => world,
    replaceWorld: (next) => {
      world = next;
    },
    untilChange: async () => {
      world.advance(pollIntervalMs);
      await setImmediate();
    },
    takeStudentActions: () => studentActions.splice(0),
  });
  const events: LessonEvent[] = [];
  const plan: (() => LessonRequest | null)[] = [];
  const talk = () => {
    world.advance(habits.talkMs?.() ?? 0);
    return null;
  };
  const emit = (event: LessonEvent) => {
    events.push(event);
    const verb = habits.deviation?.(event);
    if (verb) type(`leto-cluster ${verb}`, cluster, studentActions);
    if (event.type === 'trouble') plan.push(() => fail(event.message));
    if (event.type === 'evidence') plan.push(talk, () => 'go');
    if (event.type !== 'step') return;
    const typed = habits.types
      ? event.commands.map((line) => () => type(line, cluster, studentActions))
      : [];
    plan.splice(
      0,
      plan.length,
      talk,
      ...(typed.length > 0 ? typed.flatMap((one) => [one, talk]) : [() => 'go' as const]),
    );
  };
  await cluster.renew(lesson.settings);
  const directed: { view: ClusterView; direction: Direction }[] = [];
  const direct = (direction: Direction | null) => {
    if (direction?.moment) directed.push({ view: world.view, direction });
  };
  const ui = { pausesAfterSteps: true, emit, direct, takeRequest: () => plan.shift()?.() ?? null };
  const options = {
    isAuto: false,
    stepTimeoutMs: 60_000,
    signal,
    firstStep: habits.firstStep ?? 1,
  };
  const outcome = await runLesson(lesson, cluster, ui, options);
  const evidence = events.flatMap((event) => (event.type === 'evidence' ? event.text : []));
  return { outcome, events, evidence, world, directed };
}

function fail(message: string): never {
  throw new Error(`the class is stuck: ${message}`);
}

function type(
  command: string,
  cluster: SimulatedLessonCluster,
  studentActions: StudentAction[],
): null {
  const [, times = '1', name, line] = /^(?:(\d+) x )?(n\d)> (.+)$/.exec(command) ?? [];
  const node = cluster.view().nodes.find(({ id }) => id === name);
  studentActions.push({ command, reply: null });
  if (node && line) {
    const round = line
      .split('; ')
      .map((words) => (words.match(/<\d+ bytes>|\S+/g) ?? []).map(expandWord));
    const { replies } = cluster.sendCommands(node.id, Array(Number(times)).fill(round).flat());
    void replies.then((all) => studentActions.push({ command, reply: all.at(-1) ?? '' }));
  } else void cluster.dispatch(parseVerbLine(command.replace(/^leto-cluster /, '')));
  return null;
}
