import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verbs } from '../../../src/core/control/index.ts';
import {
  complete,
  completionsOf,
  isForNode,
} from '../../../src/screens/tui/input/decide-command.ts';
import { healthy } from './fixtures.ts';

const view = healthy();

for (const [text, completed] of [
  ['ki', 'kill '],
  ['re', 're'],
  ['rest', 'restart '],
  ['kill l', 'kill leader '],
  ['kill n', 'kill n'],
  ['partition n1,n', 'partition n1,n'],
  ['disk n2 ly', 'disk n2 lying '],
  ['cut n1 n2 --', 'cut n1 n2 --one-way '],
  ['link n1 n2 --dr', 'link n1 n2 --drop '],
  ['cut --one', 'cut --one-way '],
  ['cut n1 n2 --one-way --', 'cut n1 n2 --one-way --'],
  ['link n1 n2 --delay=5 --d', 'link n1 n2 --delay=5 --drop '],
  ['kill  l', 'kill  leader '],
  ['restart l', 'restart l'],
  ['qu', 'quit '],
  ['set a', 'set a'],
  ['', ''],
] as const) {
  test(`at the prompt, Tab ${text === completed ? `leaves "${text}" unchanged` : `completes "${text}" to "${completed}"`}`, () => {
    assert.equal(complete(text, view), completed);
  });
}

test('completion offers the nodes and keywords that are valid for the command typed so far', () => {
  assert.deepEqual(completionsOf('kill ', view), ['n1', 'n2', 'n3', 'leader', 'all']);
  assert.deepEqual(completionsOf('disk n1 ', view), ['ok', 'slow', 'full', 'failing', 'lying']);
  assert.deepEqual(completionsOf('link --drop 0.3 n1 n', view), ['n1', 'n2', 'n3']);
  assert.deepEqual(completionsOf('partition n1 n2 ', view), ['n1', 'n2', 'n3']);
  assert.deepEqual(completionsOf('link n1 n2 --drop ', view), []);
  assert.deepEqual(completionsOf('speed ', view), []);
  assert.deepEqual(completionsOf('get ', view), []);
});

test('isForNode distinguishes Redis commands from cluster commands such as kill', () => {
  for (const { name } of verbs) assert.ok(!isForNode(name), name);
  for (const line of ['set a 1', 'SNAPSHOT', 'raft log', 'killer', '>kill', '']) {
    assert.ok(isForNode(line), line);
  }
});
