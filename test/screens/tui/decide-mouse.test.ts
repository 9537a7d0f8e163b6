import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { decideMouse } from '../../../src/screens/tui/input/decide-mouse.ts';
import { arrange } from '../../../src/screens/tui/layout/arrange.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';
import { initialUi, type UiState } from '../../../src/screens/tui/scene.ts';
import type { MouseInput } from '../../../src/screens/tui/terminal/input-parser.ts';
import { healthy } from './fixtures.ts';
import { type RenderedUi, show } from './harness.ts';
import { noteOf, sceneOf, timerOf } from './panel-fixtures.ts';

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

/** Clicks the screen position of the first character of `text`. */
function clickOn(shown: RenderedUi, text: string): void {
  const lines = shown.screen().split('\n');
  const row = lines.findIndex((line) => line.includes(text));
  assert.ok(row >= 0, shown.screen());
  shown.press(`\x1b[<0;${(lines[row]?.indexOf(text) ?? 0) + 1};${row + 1}M`);
}

test("a click anywhere on a node's card, including its corners, selects the node", () => {
  const clicks = [click(25, 0), click(26, 0), click(52, 4), click(53, 2), click(30, -1)];
  assert.deepEqual(
    clicks.map((one) => uiAfter(one).selected),
    ['n1', 'n2', 'n2', 'n3', null],
  );
  assert.equal(uiAfter(click(70, 2), { view: healthy(1) }).selected, null);
});

test('clicking a node selects it, whether it appears in the node table, a second row of node cards or the links panel', async () => {
  for (const size of [small, wide]) {
    const shown = await show(healthy(9), size);
    clickOn(shown, ':5385');
    await shown.sees('▸n7');
    shown.press('3+');
    await shown.sees('▶ Links');
    clickOn(shown, 'n4 ●');
    await shown.sees('▸n4');
    assert.deepEqual(shown.cluster.intents, []);
    shown.close();
  }
});

test("in the Raft logs panel, clicking a log index selects that entry, and clicking a node's name selects that node", async () => {
  const shown = await show(healthy(), small);
  clickOn(shown, '1204');
  await shown.sees('[1204]');
  clickOn(shown, 'n3 ●');
  await shown.sees('▸n3');
  assert.match(shown.screen(), /▶ Logs.*\[1204\]/s);
  shown.close();
});

test('a click next to the border between two panels focuses the panel under the pointer', () => {
  const options = { size: wide, ui: { opened: ['links', 'events'] } } as const;
  assert.equal(uiAfter(click(59, 38), options).focus, 'links');
  assert.equal(uiAfter(click(60, 38), options).focus, 'events');
  assert.equal(uiAfter(click(5, 500), options).focus, 'nodes');
});

test("while the cluster's clock is paused, clicking an undelivered Raft message or a node's timer in the messages panel selects it", () => {
  const message = noteOf('n1', 'n2', 'PreVote', '');
  const held = [
    { type: 'message', node: nodeId('n2'), number: 7, message } as const,
    timerOf('n3', 9),
  ];
  const view = { ...healthy(), speed: 0, held };
  const ui = { focus: 'messages', isZoomed: true } as const;
  assert.equal(uiAfter(click(5, 2), { view, ui }).heldEvent, '7');
  assert.equal(uiAfter(click(5, 3), { view, ui }).heldEvent, 'n3');
  assert.equal(uiAfter(click(5, 4), { view, ui }).heldEvent, null);
});

test('the mouse wheel scrolls the panel under the pointer, and does not change the selected node', () => {
  const up = { type: 'wheelUp', column: 5, row: 21 } as const;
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
