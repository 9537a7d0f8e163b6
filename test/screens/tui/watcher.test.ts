import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyBindings } from '../../../src/core/control/index.ts';
import { decideAsWatcher } from '../../../src/screens/tui/input/read-only.ts';
import { initialUi } from '../../../src/screens/tui/scene.ts';
import { healthy } from './fixtures.ts';

const changing =
  /kill|restart|pause|leadership|snapshot|add a|promote|remove|cut|partition|\blose|isolate|heal|undo|disk|time|timer|recording|write|verb|command|event/;

test('a read-only UI rejects keyboard shortcuts that would change the cluster, and allows all others', () => {
  for (const { keys, help } of keyBindings('cluster', 'terminal')) {
    for (const key of keys) {
      const decision = decideAsWatcher(key === 'space' ? ' ' : key, initialUi, healthy());
      assert.ok(!['dispatch', 'sendCommand'].includes(decision.type), help);
      const note = decision.type === 'update' ? decision.ui.note?.text : undefined;
      const isRefused = note !== undefined;
      assert.equal(isRefused, changing.test(help), `${key} ${help}: ${note}`);
    }
  }
});

test('in a read-only terminal UI, the user can type a filter but not a command', () => {
  const filter = decideAsWatcher('/', initialUi, healthy());
  assert.equal(filter.type === 'update' && filter.ui.prompt?.type, 'filter');
  const command = decideAsWatcher(':', initialUi, healthy());
  assert.equal(command.type === 'update' && command.ui.prompt, null);
});
