import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Intent, leaderOf } from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import {
  type Figure,
  phaseOf,
  roleHistoryOf,
  roleTimeline,
  spaceTimeFigure,
} from '../../../src/screens/picture/index.ts';
import { textWidth } from '../../../src/screens/picture/svg-part.ts';

const faults: readonly Intent[] = [
  { type: 'kill', target: 'leader' },
  { type: 'restart', target: 'all' },
  { type: 'isolate', target: 'leader' },
  { type: 'heal' },
  { type: 'pause', target: 'leader' },
  { type: 'resume', target: 'all' },
];

/**
 * Runs a simulated cluster through a series of faults, and calls `look` several times after each
 * one.
 */
function worldWithFaults(seed: number, look: (world: World) => void = () => {}): World {
  const world = createWorld({ nodes: 5, seed });
  world.advance(2000);
  for (const fault of faults) {
    world.act(fault);
    for (const ms of [0, 1, 50, 250, 100, 100, 1500]) {
      world.advance(ms);
      look(world);
    }
  }
  return world;
}

const firstWorld = worldWithFaults(1);
const diagramOf = ({ view }: World) =>
  spaceTimeFigure([], view.events, { columnsMax: 200, timeText: (at) => `${Date.parse(at)} ms` });
const textsOf = ({ drawing }: Figure) => drawing.parts.flatMap(({ text }) => text ?? []);

test("the last point on the timeline of node roles matches the cluster's current roles and number of faulty links", () => {
  for (const seed of [1, 2, 3]) {
    worldWithFaults(seed, ({ view, nowMs }) => {
      const { lanes, faultyLinks } = roleHistoryOf(view, nowMs);
      assert.deepEqual(
        lanes.map(({ intervals }) => intervals.at(-1)?.value),
        view.nodes.map((node) => ({ phase: phaseOf(node), term: node.report?.term })),
      );
      assert.equal(faultyLinks.at(-1)?.value, view.links.length);
    });
  }
});

test('the message sequence diagram labels times, messages, roles, terms and faults, and has a legend', () => {
  const figure = diagramOf(firstWorld);
  const texts = textsOf(figure);
  const named = ['RequestVote', 'vote', 'AppendEntries', '★ leader, term 2', 'candidate, term 2'];
  for (const text of [...named, 'killed', '4 links cut', '4 links healed']) {
    assert.ok(texts.includes(text), text);
  }
  assert.ok(texts.some((text) => /^\d+ ms$/.test(text)));
  const explained = figure.legend.map(({ text }) => text);
  for (const text of ['leader', 'candidate', 'dead', 'message'])
    assert.ok(explained.includes(text));
});

test('labels in the message sequence diagram neither overlap nor extend past its edge', () => {
  const { drawing } = diagramOf(worldWithFaults(2));
  const ends = new Map<unknown, number>();
  for (const { text, attributes } of drawing.parts) {
    if (text === undefined) continue;
    const left = Number(attributes.x);
    assert.ok(left >= (ends.get(attributes.y) ?? -0.1), text);
    ends.set(attributes.y, left + textWidth(text));
  }
  assert.ok(Math.max(...ends.values()) <= drawing.width);
});

test('the message sequence diagram highlights kills, cut links and pauses as faults, but does not highlight recoveries', () => {
  const { parts } = diagramOf(firstWorld).drawing;
  const red = parts
    .filter(({ kind }) => kind.includes('is-fault'))
    .flatMap(({ text }) => text ?? []);
  assert.deepEqual(red, ['killed', '4 links cut', 'paused']);
});

test('the timeline of node roles draws a bar at least 4 pixels wide, even for a brief candidacy', () => {
  const { view, nowMs } = firstWorld;
  const axis = { fromMs: 0, toMs: nowMs, width: 600, timeText: String };
  const { parts } = roleTimeline(roleHistoryOf(view, nowMs), axis).drawing;
  const terms = (phase: string) =>
    parts
      .filter(({ kind, attributes }) => kind === `bar as-${phase}` && Number(attributes.width) >= 4)
      .map(({ term }) => term);
  const latest = leaderOf(view)?.report?.term;
  assert.ok(terms('leader').includes(1) && terms('leader').includes(latest));
  assert.ok(terms('candidate').includes(latest));
});
