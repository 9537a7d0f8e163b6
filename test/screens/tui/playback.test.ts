import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyBindings } from '../../../src/core/control/index.ts';
import { keyLine } from '../../../src/screens/tui/bars/key-line.ts';
import { titleLines } from '../../../src/screens/tui/bars/title-line.ts';
import { decideInPlayback, isViewOnly } from '../../../src/screens/tui/input/read-only.ts';
import { helpPanel } from '../../../src/screens/tui/panels/help.ts';
import { initialUi, type Scene, type UiState } from '../../../src/screens/tui/scene.ts';
import type { Line } from '../../../src/screens/tui/terminal/paint.ts';
import type { Playback } from '../../../src/screens/tui/tui-options.ts';
import { healthy } from './fixtures.ts';
import { linesOf, sceneOf } from './panel-fixtures.ts';

/** Records the calls that it gets. */
class FakePlayback implements Playback {
  readonly calls: string[] = [];
  statusText = () => 'REPLAY 0:34 / 2:10';

  control(action: string): void {
    this.calls.push(action);
  }
}

function press(key: string, ui: UiState = initialUi) {
  const playback = new FakePlayback();
  const decision = decideInPlayback(key, ui, healthy(), playback);
  return { calls: playback.calls, decision };
}

const keys: readonly (readonly [key: string, does: string])[] = [
  [' ', 'playOrPause'],
  ['n', 'nextEvent'],
  ['←', 'backSecond'],
  [',', 'backSecond'],
  ['→', 'forwardSecond'],
  ['.', 'forwardSecond'],
  ['PageUp', 'backTenSeconds'],
  ['PageDown', 'forwardTenSeconds'],
  ['[', 'playSlower'],
  [']', 'playFaster'],
  ['g', 'toStart'],
  ['Home', 'toStart'],
  ['G', 'toEnd'],
  ['End', 'toEnd'],
];

for (const [key, does] of keys) {
  test(`during replay, the key ${JSON.stringify(key)} triggers ${does}`, () => {
    assert.deepEqual(press(key).calls, [does]);
  });
}

test('every key that is bound during the replay of a recording has a test case in this file', () => {
  const named = keyBindings('replay')
    .flatMap((one) => one.keys)
    .map((key) => key.replace('space', ' '));
  assert.deepEqual(named.sort(), keys.map(([key]) => key).sort());
});

test('during replay, keys that would change the cluster show "this is a recording" instead', () => {
  const taken = new Set(keys.map(([key]) => key));
  const acting = keyBindings('cluster', 'terminal')
    .filter(({ action }) => !isViewOnly(action))
    .flatMap((one) => one.keys);
  const tried = acting.filter((key) => !taken.has(key) && key !== 'space');
  assert.ok(tried.length > 15);
  for (const key of tried) {
    const { calls, decision } = press(key);
    assert.deepEqual(calls, []);
    assert.ok(decision.type === 'update', key);
    assert.match(decision.ui.note?.text ?? '', /this is a recording/, key);
    assert.equal(decision.ui.prompt, null);
    assert.equal(decision.ui.isWriting, false);
  }
});

test('during replay, keys that only change the display work as they do on a live cluster', () => {
  const { decision } = press('j');
  assert.equal(decision.type === 'update' && decision.ui.selected, 'n2');
  assert.deepEqual(press('q').decision, { type: 'quit' });
  const inLog: UiState = { ...initialUi, focus: 'log' };
  assert.deepEqual(
    ['←', '→', ','].flatMap((key) => press(key, inLog).calls),
    ['backSecond'],
  );
  assert.deepEqual(press('PageUp', { ...initialUi, isHelpOpen: true }).calls, []);
});

test('keys typed into a prompt do not control the playback', () => {
  const filter: UiState = {
    ...initialUi,
    prompt: { type: 'filter', text: '', cursor: 0, draft: '', historyOffset: 0 },
  };
  const { calls, decision } = press('n', filter);
  assert.deepEqual(calls, []);
  assert.equal(decision.type === 'update' && decision.ui.filter, 'n');
});

test('during the replay of a recording, the terminal UI shows REPLAY in its title and lists the playback keys', () => {
  const scene: Scene = {
    ...sceneOf(healthy()),
    isReadOnly: true,
    playback: 'REPLAY 0:34 / 2:10',
  };
  const textOf = (line: Line) => line.map(({ text }) => text).join('');
  assert.match(
    textOf(titleLines(scene, 100)[0] ?? []),
    /^leader n1 in term 2 .* REPLAY 0:34 \/ 2:10$/,
  );
  assert.match(textOf(keyLine(scene, undefined, 80)), /space play\/pause .*n next event .*q quit/);
  const help = linesOf(helpPanel, scene, 80, 24).map(textOf).join('\n');
  assert.match(help, /back one second/);
  assert.doesNotMatch(help, /kill|running/);
});
