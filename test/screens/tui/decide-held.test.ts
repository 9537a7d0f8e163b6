import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView, HeldEvent } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { initialUi, type UiState } from '../../../src/screens/tui/scene.ts';
import { healthy } from './fixtures.ts';
import { noteOf, timerOf } from './panel-fixtures.ts';

const held: readonly HeldEvent[] = [
  { type: 'message', node: nodeId('n2'), number: 7, message: noteOf('n1', 'n2', 'PreVote', '') },
  { type: 'message', node: nodeId('n3'), number: 8, message: noteOf('n1', 'n3', 'PreVote', '') },
  timerOf('n1', 120),
];
const stopped: ClusterView = { ...healthy(), speed: 0, held };

function press(keys: readonly string[], view = stopped, ui: Partial<UiState> = {}) {
  let state: UiState = { ...initialUi, focus: 'messages', ...ui };
  let decision = decide('', state, view);
  for (const key of keys) {
    decision = decide(key, state, view);
    if ('ui' in decision) state = decision.ui;
  }
  return decision;
}

for (const [keys, intent] of [
  [['Enter'], { type: 'run', event: '7' }],
  [['j', 'Enter'], { type: 'run', event: '8' }],
  [['↓', '↓', '↓', 'Enter'], { type: 'run', event: 'n1' }],
  [['j', 'k', 'k', 'Backspace'], { type: 'lose', event: '7' }],
  [['j', 'b'], { type: 'delay', event: '8' }],
  [['n'], { type: 'step', count: 1 }],
] as const) {
  test(`while time is stopped, pressing ${keys.join(' ')} in the messages panel dispatches ${JSON.stringify(intent)}`, () => {
    const decision = press(keys);
    assert.deepEqual(decision.type === 'dispatch' && decision.intent, intent);
  });
}

test('when stepping through messages in the terminal UI, Enter falls back to the first row if the selected message is gone', () => {
  const ui = { heldEvent: '8' };
  const next = press(['Enter'], { ...stopped, held: held.slice(1) }, ui);
  assert.deepEqual(next.type === 'dispatch' && next.intent, { type: 'run', event: '8' });
  const after = press(['Enter'], { ...stopped, held: held.slice(2) }, ui);
  assert.deepEqual(after.type === 'dispatch' && after.intent, { type: 'run', event: 'n1' });
});

test('the keyboard shortcuts that drop or delay a Raft message leave the cluster unchanged if no message is selected', () => {
  const lost = press(['Backspace'], { ...stopped, held: held.slice(2) });
  assert.match((lost.type === 'update' && lost.ui.note?.text) || '', /this is a timer/);
  assert.equal(press(['Backspace'], healthy()).type, 'update');
  assert.equal(press(['b'], stopped, { focus: 'nodes' }).type, 'update');
});
