/** Presses the key that a built-in step's text invites, in every such step, and checks that the key does the step. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import {
  commandLineOf,
  type DirectAction,
  keyOutcomeOf,
  leaderOf,
} from '../../../src/core/control/index.ts';
import { readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { type Lesson, needsRedis } from '../../../src/screens/lesson/index.ts';
import { backgroundWrite, controllerWith } from './simulated-controller.ts';

type Key = DirectAction | 'backgroundWrites';

/** The commands in a step's text for which the user knows a key. The first match of a sentence counts. */
const invitations: readonly (readonly [RegExp, Key])[] = [
  [/^(write\b|(send|try)\b.*\bwrite\b)/i, 'backgroundWrites'],
  [/^let .*(time run|seconds pass)/i, 'stopTime'],
  [/^make the election timers/i, 'align'],
  [/^let .*(timer run out|campaign)/i, 'timeout'],
  [/^restart\b/i, 'restart'],
  [/^heal\b/i, 'heal'],
  [/^(kill|cut the power)\b/i, 'kill'],
  [/^add n\d/i, 'add'],
  [/^tell .* to take (a snapshot|one)/i, 'snapshot'],
];

function keysInvitedBy(text: string): Key[] {
  const sentences = text.split(/(?<=\.)\s+/).map((sentence) => sentence.replace(/^Now /, ''));
  return sentences.flatMap((one) => invitations.find(([words]) => words.test(one))?.[1] ?? []);
}

/** Presses the key once for each command of the step, with that command's node selected. */
async function doStepWith(key: Key, t: TestContext, lesson: Lesson, step: number) {
  const { controller, act, send, view } = controllerWith(t, [lesson]);
  const cardAfter = async (...phases: string[]) => {
    for (;;) {
      await turn();
      const { card } = controller.state();
      const isSpoiled = card?.actions[0]?.text === 'repeat the step';
      if (card && (phases.includes(card.phase) || card.detour || isSpoiled)) return card;
    }
  };
  controller.take({ type: 'begin', name: lesson.name, step });
  const { commands } = await cardAfter('asking');
  const targets = commands.flatMap((command) => {
    const [, target] = command.split(' ');
    return target === 'all' ? view().nodes.map(({ id }) => id) : [target];
  });
  for (const target of targets.length > 0 ? targets : [undefined]) {
    const node = view().nodes.find(({ id }) => id === target) ?? leaderOf(view()) ?? null;
    if (key === 'backgroundWrites') send(node?.id ?? 'n1', backgroundWrite);
    else {
      const outcome = keyOutcomeOf(key, { view: view(), node, speedBefore: 1 });
      if (outcome?.type !== 'act') assert.fail(outcome?.why);
      act(
        commandLineOf(outcome.intent, view().cluster).replace(/^leto-cluster (--name \S+ )?/, ''),
      );
    }
    await turn();
  }
  const { phase, detour } = await cardAfter('answered');
  assert.deepEqual({ phase, detour }, { phase: 'answered', detour: undefined });
}

for (const lesson of readLessons().filter((one) => !needsRedis(one))) {
  for (const [at, { title, instructions }] of lesson.steps.entries())
    for (const key of keysInvitedBy(instructions))
      test(`${lesson.name}, "${title}": the key for ${key} does the step`, (t) =>
        doStepWith(key, t, lesson, at + 1));
}
