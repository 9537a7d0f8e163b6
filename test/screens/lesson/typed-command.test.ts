/**
 * Types the commands that lessons display into the `:` prompt, and checks that they do the same as
 * the lesson's own actions.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toUtf8 } from '../../../src/core/base/index.ts';
import {
  type ClusterView,
  expandWord,
  parseVerbLine,
  readClientLine,
  typedVerb,
} from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { shellCommandOf } from '../../../src/screens/lesson/actions.ts';
import type { Action, Lesson } from '../../../src/screens/lesson/lesson.ts';
import { parseLesson } from '../../../src/screens/lesson/parse-lesson.ts';
import { typedHere } from '../../../src/screens/lesson/typed-command.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { initialUi } from '../../../src/screens/tui/scene.ts';
import { requestAll } from '../../../src/screens/web/page/sources/world-client.ts';
import { clusterView, nodeView, report } from '../../core/control/fixtures.ts';
import { sceneOf } from './scenes.ts';

/**
 * Lessons refer to nodes by keywords such as "candidate" or "learner". This cluster has a matching node for most of
 * them.
 */
const real: ClusterView = {
  ...clusterView(),
  cluster: 'lesson',
  nodes: [
    ...clusterView().nodes,
    nodeView('n4', { report: report({ role: 'candidate' }) }),
    nodeView('n5', { report: report({ role: 'learner' }) }),
    nodeView('n6', { state: 'dead' }),
    nodeView('n7', { state: 'paused' }),
  ],
};
const simulated = { ...real, nodes: real.nodes.map((node) => ({ ...node, respPort: null })) };

function actionsOf({ steps }: Lesson, view: ClusterView): Action[] {
  const names = steps.flatMap(({ remember }) => Object.keys(remember));
  const memory = Object.fromEntries(names.map((name, at) => [name, nodeId(`n${2 + (at % 6)}`)]));
  const scene = { ...sceneOf(view), before: view, memory };
  return steps.flatMap((step) => [...(step.actions(scene) ?? []), ...(step.repeated(scene) ?? [])]);
}

function meaningOf(action: Action) {
  if (action.type === 'intent') return action.intent;
  const round = action.commands.map((words) => words.map((word) => toUtf8(expandWord(word))));
  return { node: action.node, commands: Array.from({ length: action.times }, () => round).flat() };
}

function typedInTerminal(shown: string, view: ClusterView) {
  let ui = initialUi;
  for (const key of shown) {
    const decision = decide(key, ui, view);
    assert.ok(decision.type === 'update', shown);
    ui = decision.ui;
  }
  const last = decide('Enter', ui, view);
  if (last.type === 'sendCommand') return { node: last.line.node, commands: last.line.commands };
  return last.type === 'dispatch' ? last.intent : last;
}

/**
 * Parses a displayed command as the web page would. The command's leading colon is not stripped first, because a user
 * who clicks the input field before typing enters the colon too.
 */
function typedOnPage(shown: string, view: ClusterView) {
  const verb = typedVerb(shown);
  if (verb !== null) return parseVerbLine(verb);
  const { node, commands } = readClientLine(shown, 'n3', view);
  return { node, commands };
}

function typeAll(lesson: Lesson): number {
  const counts = [real, simulated].map((view) => {
    const actions = actionsOf(lesson, view);
    for (const action of actions) {
      const shown = typedHere(shellCommandOf(action, view), view);
      assert.deepEqual(typedInTerminal(shown, view), meaningOf(action), shown);
      assert.deepEqual(typedOnPage(shown, view), meaningOf(action), shown);
    }
    return actions.length;
  });
  return Math.min(...counts);
}

test('each command in a built-in lesson can be typed exactly as shown', () => {
  for (const lesson of readLessons()) assert.ok(typeAll(lesson) > 0, lesson.name);
});

test('a lesson\'s Redis commands can be typed as shown, including repeat counts ("3 x") and value placeholders ("<5 bytes>")', () => {
  const lines = ['3 x n2> incr a', '2 x n2> set a <5 bytes>; get a', `n2> mset "a b;c \\u0041 $é'`];
  const items = lines.map((line) => `- do: ${line}\n`).join('');
  const text = `# Mine\n\nNothing.\n\n## Type\n\nType.\n\n${items}- until: there is a leader\n`;
  assert.equal(typeAll(parseLesson(text, 'mine.md', 'mine')), lines.length);
});

test('a typed Redis command is rejected if it is empty, names an unknown node or has an invalid repeat count', () => {
  const read = (line: string) => () => readClientLine(line, 'n1', real);
  assert.throws(read('n9> get a'), /there is no node n9; the nodes are n1, /);
  assert.throws(read('n2>'), /give a Redis command/);
  assert.throws(read('0 x n2> get a'), /at least once/);
  assert.throws(read('999999999999 x n2> get a'), /at most 100000 commands/);
});

test('in the simulator, Redis commands typed on one line and separated by semicolons share a connection', () => {
  const world = createWorld({ seed: 1 });
  world.advance(2000);
  const repliesTo = (line: string) => {
    const { node, commands } = readClientLine(line, 'leader', world.view);
    const arrived = requestAll(world, node, commands);
    assert.equal(arrived(), null);
    world.advance(100);
    return arrived();
  };
  const once = 'RAFT SESSION shop 1; incr a';
  assert.deepEqual(repliesTo(once), repliesTo(once));
  const replies = repliesTo(String.raw`set b "\xff é"; raft reads local; strlen b`);
  assert.deepEqual(replies?.at(-1), { type: 'integer', value: 4 });
});
