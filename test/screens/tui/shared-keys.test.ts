import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  actionOf,
  type ClusterView,
  type KeyMode,
  keyBindings,
} from '../../../src/core/control/index.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { initialUi } from '../../../src/screens/tui/scene.ts';
import { decideKey } from '../../../src/screens/web/page/input/decide-key.ts';
import { deadLeader, election, healthy, makeEvent, withEvents } from './fixtures.ts';
import { partitioned } from './panel-fixtures.ts';

const modes: readonly KeyMode[] = ['cluster', 'replay', 'held', 'lesson'];

test('no key is bound to two actions in the same mode, in the terminal or on the web page', () => {
  for (const mode of modes) {
    for (const screen of ['terminal', 'page'] as const) {
      const keys = keyBindings(mode, screen).flatMap((binding) => binding.keys);
      assert.equal(new Set(keys).size, keys.length, `${mode} on the ${screen}`);
    }
  }
});

test('every shortcut of the cluster screen belongs to a help section, and no shortcut description exceeds 25 characters', () => {
  for (const { action, topic } of keyBindings('cluster')) assert.ok(topic, action);
  for (const { help } of modes.flatMap((mode) => keyBindings(mode))) {
    assert.ok(help.length <= 25, help);
  }
});

test('actionOf maps key names such as ArrowLeft to UI actions, and returns null for unbound keys', () => {
  for (const key of ['z', 'X', 'Ctrl-X', '8', 'constructor']) {
    assert.equal(actionOf(key, 'cluster', 'terminal'), null, key);
  }
  assert.equal(actionOf(' ', 'cluster', 'terminal'), 'stopTime');
  assert.equal(actionOf('Escape', 'cluster', 'page'), 'back');
  assert.equal(actionOf('ArrowLeft', 'replay', 'page'), 'backSecond');
  assert.equal(actionOf('Delete', 'held', 'page'), 'lose');
});

test("the N key advances a lesson in the terminal, but shows the presenter's notes on the web page", () => {
  assert.equal(actionOf('N', 'lesson', 'terminal'), 'go');
  assert.equal(actionOf('N', 'lesson', 'page'), 'notes');
});

type Node = ClusterView['nodes'][number];

/**
 * Returns the visible effects of a key: the dispatched action, the selected node, the error
 * message, and whether background writes and the help are on.
 */
function inTerminal(key: string, view: ClusterView, { id }: Node) {
  const decision = decide(key, { ...initialUi, selected: id }, view);
  assert.ok('ui' in decision);
  const { selected, note, isWriting, isHelpOpen } = decision.ui;
  const intent = decision.type === 'dispatch' ? decision.intent : null;
  return { intent, selected, why: note?.text, isWriting, isHelpOpen };
}

function onPage(key: string, view: ClusterView, node: Node) {
  const decision = decideKey(key, { view, node, speedBefore: 1 }, true);
  const act = decision?.type === 'act' ? decision : null;
  return {
    intent: act?.intent ?? null,
    selected: decision?.type === 'select' ? decision.node : (act?.selects ?? node.id),
    why: decision?.type === 'refuse' ? decision.why : undefined,
    isWriting: decision?.type === 'backgroundWrites',
    isHelpOpen: decision?.type === 'help',
  };
}

/** Time ran at 0.1x and was then stopped by a command, not by the space key. */
function stoppedByVerb(): ClusterView {
  const changes = [0.1, 0].map((speed) => makeEvent(20, 'n1', 'speedChanged', { speed }));
  return { ...withEvents(healthy(), ...changes), speed: 0 };
}

test('each key that both the terminal UI and the web page bind has the same effect in both, in healthy and faulty clusters', () => {
  const slowest = { ...healthy(), speed: 0.01 };
  const keys = keyBindings('cluster').flatMap((binding) => (binding.only ? [] : binding.keys));
  const intents = new Set<string>();
  for (const view of [
    healthy(),
    deadLeader(),
    election(),
    partitioned(),
    stoppedByVerb(),
    slowest,
  ]) {
    for (const node of view.nodes) {
      for (const key of keys.map((name) => name.replace('space', ' '))) {
        const seen = inTerminal(key, view, node);
        assert.deepEqual(onPage(key, view, node), seen, `${key} at ${node.id}`);
        if (seen.intent) intents.add(seen.intent.type);
      }
    }
  }
  assert.equal(
    [...intents].sort().join(' '),
    'add align heal isolate kill partition pause promote record restart snapshot speed step timeout transfer undo',
  );
});

test('Space resumes a paused cluster at its previous speed, even if it was paused by a typed command', () => {
  const view = stoppedByVerb();
  for (const node of view.nodes) {
    assert.deepEqual(inTerminal(' ', view, node).intent, { type: 'speed', factor: 0.1 });
  }
});

test('a read-only web page ignores every key that would change the cluster', () => {
  const view = healthy();
  const context = { view, node: view.nodes[1] ?? null, speedBefore: 1 };
  const keys = keyBindings('cluster', 'page').flatMap((binding) => binding.keys);
  const types = keys.flatMap((key) => decideKey(key, context, false)?.type ?? []);
  assert.deepEqual([...new Set(types)].sort(), ['back', 'help', 'select']);
});
