import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { compose } from '../../../src/screens/tui/layout/compose.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';
import { initialUi, panelNames, type Scene } from '../../../src/screens/tui/scene.ts';
import { frameRows } from '../../../src/screens/tui/text/frame.ts';
import { crash, healthy } from './fixtures.ts';
import { sceneOf } from './panel-fixtures.ts';

const small = { columns: 80, rows: 24 };
const wide = { columns: 120, rows: 40 };
const sizes: readonly Size[] = [60, 100, 180].flatMap((columns) =>
  [15, 16, 20, 24, 40].map((rows) => ({ columns, rows })),
);
const views = [healthy(1), healthy(), healthy(9), crash()];
const sumOf = (numbers: readonly number[]) => numbers.reduce((sum, one) => sum + one, 0);

/** Returns the names of the panels that are shown after the keys. */
function shownAfter(keys: readonly string[], size: Size, view = healthy()): string {
  let ui = initialUi;
  for (const key of keys) {
    const decision = decide(key, ui, view);
    assert.ok('ui' in decision);
    ui = decision.ui;
  }
  return [...new Set(compose(sceneOf(view, ui), null, size).scene.shown)].join(' ');
}

function checkBands(scene: Scene, size: Size): void {
  const { title, bands, status } = compose(scene, null, size);
  const label = `${size.columns}x${size.rows}, ${scene.view.nodes.length} nodes`;
  const heights = bands.map(([first]) => first?.rows ?? 0);
  assert.equal(title.length + sumOf(heights) + status.length + 1, size.rows, label);
  assert.ok(Math.min(...heights) > frameRows, label);
  for (const band of bands)
    assert.ok(sumOf(band.map(({ columns }) => columns)) <= size.columns, label);
  const names = bands.flat().map(({ name }) => name);
  assert.ok(names.includes(scene.ui.focus), label);
  const others = names.filter((name) => name !== 'nodes');
  assert.equal(others.length, new Set(others).size, label);
}

for (const focus of panelNames) {
  test(`the ${focus} panel is shown exactly once when it has the focus, at any terminal size`, () => {
    const opened = ['client', 'links', 'inspector', 'messages', 'events'] as const;
    for (const size of sizes) {
      for (const view of views) {
        for (const ui of [{}, { isZoomed: true }, { opened }])
          checkBands(sceneOf(view, { ...ui, focus }), size);
      }
    }
  });
}

test('a large terminal shows the same default panels as an 80x24 one', () => {
  for (const size of [small, wide, { columns: 300, rows: 100 }]) {
    assert.equal(shownAfter([], size), 'nodes log timeline events');
  }
});

test('a digit key opens a panel, which stays open after losing the focus until Esc closes it', () => {
  assert.equal(shownAfter(['3', 'Esc'], wide), 'nodes log timeline links events');
  assert.match(shownAfter(['3', '1'], small), /^nodes log .*links/);
  assert.match(shownAfter(['3', '6', '1'], wide), /links events inspector$/);
  assert.match(shownAfter(['3', '6', '1', 'Esc'], wide), /links events$/);
  assert.equal(shownAfter(['3', 'Esc', 'Esc', 'Esc'], wide), 'nodes log timeline events');
});

test('a panel opened with Tab closes again when Tab moves on', () => {
  assert.match(shownAfter(['Tab', 'Tab'], wide), /links/);
  assert.equal(
    shownAfter(
      panelNames.map(() => 'Tab'),
      wide,
    ),
    'nodes log timeline events',
  );
});

test("the client panel opens when a command is sent, and the messages panel opens when the cluster's clock is paused", () => {
  for (const size of sizes) {
    assert.match(shownAfter([...':ping', 'Enter'], size), /client/);
    assert.match(shownAfter([], size, { ...healthy(), speed: 0 }), /messages/);
  }
});

test('focusing the log panel hides the timeline and events panels on a 60x15 terminal', () => {
  const size = { columns: 60, rows: 15 };
  assert.equal(shownAfter([], size), 'nodes timeline events');
  assert.equal(shownAfter(['2'], size), 'nodes log');
});

test('a zoomed panel or the help fills the screen', () => {
  assert.equal(shownAfter(['3', '+'], wide), 'links');
  assert.equal(shownAfter(['?'], wide), 'help');
});
