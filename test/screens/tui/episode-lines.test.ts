import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createWorld } from '../../../src/engines/world/index.ts';
import { episodeLines } from '../../../src/screens/tui/panels/episode-lines.ts';
import { eventsPanel } from '../../../src/screens/tui/panels/events-panel.ts';
import type { Scene } from '../../../src/screens/tui/scene.ts';
import { checkFits, frameText, sceneOf, textOf } from './panel-fixtures.ts';

function afterFailover(): Scene {
  const world = createWorld({ nodes: 3, seed: 1 });
  world.advance(2000);
  world.act({ type: 'kill', target: 'leader' });
  world.advance(2000);
  return sceneOf(world.view);
}

test('a failover summary shows which node the user killed, when each later event happened, and how writes were affected', () => {
  const lines = episodeLines(afterFailover(), 100, 20);
  const gap = lines.findLastIndex(({ length }) => length === 0);
  assert.match(
    textOf(lines.slice(gap + 1)),
    /^[\d:]{8} {2}You killed n\d.*\n \+\d+ ms .*term 2.*Writes .* \d+ ms/s,
  );
  assert.deepEqual(
    [
      ...new Set(
        lines
          .slice(0, gap)
          .flat()
          .map(({ tone }) => tone),
      ),
    ],
    ['quiet'],
  );
});

test('a failover summary cut to two lines still shows that the user killed a node and how writes were affected', () => {
  const scene = afterFailover();
  assert.match(textOf(episodeLines(scene, 100, 2)), /You killed.*\n.*Writes/);
  for (let rows = 0; rows < 12; rows += 1) checkFits(episodeLines(scene, 56, rows), 56, rows);
});

test('the events panel expands from a summary to all events when the user focuses it or a lesson highlights it', () => {
  const scene = afterFailover();
  const textWith = (change: Partial<Scene>) =>
    frameText(eventsPanel.draw({ ...scene, ...change }, 76, 30));
  assert.match(textWith({}), /^Events .*\[5\] all events/);
  assert.match(textWith({ ui: { ...scene.ui, focus: 'events' } }), /^All events\n.*was killed/s);
  assert.match(textWith({ isGuided: true, look: 'events' }), /^All events\n/);
  assert.doesNotMatch(textWith({ isGuided: true }), /You |all events/);
});
