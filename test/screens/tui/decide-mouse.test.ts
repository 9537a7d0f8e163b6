import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.js';
import { nodeId } from '../../../src/core/raft/index.js';
import { decideMouse } from '../../../src/screens/tui/input/decide-mouse.js';
import { arrange } from '../../../src/screens/tui/layout/arrange.js';
import type { Size } from '../../../src/screens/tui/layout/layout.js';
import { initialUi, type UiState } from '../../../src/screens/tui/scene.js';
import type { MouseInput } from '../../../src/screens/tui/terminal/input-parser.js';
import { crash, healthy } from './fixtures.js';
import { noteOf, sceneOf, timerOf } from './panel-fixtures.js';

const small = { columns: 80, rows: 24 };
const wide = { columns: 120, rows: 40 };

function uiAfter(
  mouse: MouseInput,
  {
    size = small,
    view = healthy(),
    ui = {},
  }: {
    readonly size?: Size;
    readonly view?: ClusterView;
    readonly ui?: Partial<UiState>;
  } = {},
): UiState {
  const scene = sceneOf(view, ui);
  const decision = decideMouse(mouse, scene, arrange(scene, size));
  assert.equal(decision.type, 'update');
  return decision.type === 'update' ? decision.ui : initialUi;
}

const click = (column: number, row: number): MouseInput => ({ type: 'click', column, row });

test('a click on the row of a node selects it, in each panel that has such rows', () => {
  assert.equal(uiAfter(click(10, 3)).selected, 'n2');
  const { focus, selected } = uiAfter(click(40, 8));
  assert.deepEqual([focus, selected], ['log', 'n3']);
  assert.equal(uiAfter(click(3, 1)).selected, null);
});

test('a click on a cell of the log puts the cursor on its entry', () => {
  const first = uiAfter(click(8, 6)).entry ?? 0;
  assert.equal(uiAfter(click(11, 7)).entry, first + 1);
  assert.equal(uiAfter(click(3, 7)).entry, null);
});

test('the lines with the reason of a crash belong to their node', () => {
  const options = { size: wide, view: crash() };
  for (const [row, id] of [
    [4, 'n3'],
    [5, 'n3'],
    [6, 'n4'],
  ] as const) {
    assert.equal(uiAfter(click(5, row), options).selected, id);
  }
});

test('a click finds panels side by side', () => {
  const scene = sceneOf(healthy());
  const [top = []] = arrange(scene, wide);
  const rows = top[0]?.panels.reduce((sum, panel) => sum + panel.rows, 0) ?? 0;
  assert.equal(uiAfter(click(5, rows), { size: wide }).focus, 'links');
  assert.equal(uiAfter(click(100, rows), { size: wide }).focus, 'messages');
  assert.equal(uiAfter(click(5, 500), { size: wide }).focus, 'nodes');
});

test('a click chooses a held event', () => {
  const message = noteOf('n1', 'n2', 'PreVote', '');
  const held = [
    { type: 'message', node: nodeId('n2'), number: 7, message } as const,
    timerOf('n3', 9),
  ];
  const view = { ...healthy(), speed: 0, held };
  const ui = { focus: 'messages', isZoomed: true } as const;
  assert.equal(uiAfter(click(5, 3), { view, ui }).heldEvent, '7');
  assert.equal(uiAfter(click(5, 4), { view, ui }).heldEvent, 'n3');
  assert.equal(uiAfter(click(5, 5), { view, ui }).heldEvent, null);
});

test('the wheel scrolls the panel under the pointer, and leaves the selection of nodes alone', () => {
  const up = { type: 'wheelUp', column: 5, row: 15 } as const;
  assert.deepEqual(uiAfter(up).scroll, { events: 3 });
  assert.deepEqual(
    uiAfter({ ...up, type: 'wheelDown' }, { ui: { scroll: { events: 4 } } }).scroll,
    {
      events: 1,
    },
  );
  assert.equal(uiAfter({ ...up, row: 3 }).selected, null);
});

test('the mouse does nothing while a prompt or the help is open', () => {
  for (const ui of [{ isHelpOpen: true }, { prompt: { type: 'quit' } }] as const) {
    assert.equal(uiAfter(click(10, 3), { ui }).selected, null);
  }
});
