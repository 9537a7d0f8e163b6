/** Tests how a lesson step's animation loops. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import {
  type Direction,
  messagesInFlight,
  momentOf,
  StepLoop,
  stepStartOf,
} from '../../../src/screens/picture/index.ts';
import { nodeWith, viewOf } from './made-up.ts';

type World = ReturnType<typeof createWorld>;

/**
 * Plays a step made of `acts`, one per second, on a cluster that has a leader and whose time is
 * stopped.
 */
function play(acts: readonly ((world: World) => unknown)[], loops = true) {
  const world = createWorld({ seed: 1 });
  world.advance(1000);
  world.act({ type: 'speed', factor: 0 });
  while (messagesInFlight(world.view).length > 0) step(world);
  const loop = new StepLoop();
  const start = stepStartOf(world.view);
  const playing: Direction = { subject: 'stage', layers: [], pointers: [], moment: null, start };
  const views: ClusterView[] = [world.view];
  loop.at(views[0] ?? world.view, playing, 0);
  for (const act of acts) {
    act(world);
    const { view } = world;
    views.push(view);
    loop.at(view, { ...playing, loops }, 1000 * views.length);
  }
  const last = views.at(-1) ?? world.view;
  const played = { ...playing, loops, moment: momentOf(world.view) };
  const frames = Array.from({ length: 300 }, (_, at) => loop.at(last, played, 1e4 + 50 * at));
  const order = frames.map(({ view }) => views.indexOf(view));
  return { world, loop, played, frames, shown: order.filter((one, at) => one !== order[at - 1]) };
}

const step = (world: World) => world.act({ type: 'step', count: 1 });
const kill = (world: World) => world.act({ type: 'kill', target: 'leader' });

test('a lesson step that kills a node is replayed in a loop, starting from the state before the kill', () => {
  const { shown, frames } = play([kill, step]);
  assert.deepEqual(shown.slice(0, 7), [2, 0, 1, 2, 0, 1, 2]);
  assert.ok(frames.every(({ isReplay, direction }) => isReplay === (direction.moment === null)));
  assert.equal(frames.at(-1)?.jumps, 3);
  // The result rests for 3.5 s and the start for 0.7 s. Each view lasts as long as it did, but at least 0.1 s.
  const ends = [...new Set(frames.map(({ endMs }) => endMs - 1e4))];
  assert.deepEqual(ends.slice(0, 5), [3500, 4300, 5300, 5400, 8900]);
  assert.ok(frames.every(({ endMs }, at) => endMs > 1e4 + 50 * at));
});

test('a lesson slide that shows only heartbeats loops its animation with no visible jump and no "replay" label', () => {
  const { shown, frames } = play([step, step, step]);
  assert.deepEqual(shown.slice(0, 6), [3, 0, 1, 2, 3, 0]);
  assert.equal(frames[0]?.endMs, 1e4 + 900);
  assert.ok(frames.every(({ jumps, isReplay }) => jumps === 0 && !isReplay));
});

test("a lesson slide shows a still picture of the cluster's latest state when animation looping is turned off", () => {
  const { shown, frames } = play([kill, step], false);
  assert.deepEqual([shown, frames.at(-1)?.endMs], [[2], Infinity]);
});

test('a lesson slide switches from its looping animation to the live cluster as soon as the student changes the cluster', () => {
  const { world, loop, played } = play([kill, step]);
  world.act({ type: 'restart', target: 'all' });
  const { view } = world;
  for (let ms = 3e4; ms < 4e4; ms += 500) assert.equal(loop.at(view, played, ms).view, view);
});

test('a lesson slide does not animate while its question is waiting for an answer', () => {
  const { view } = createWorld({ seed: 1, speed: 0 });
  const [loop, start] = [new StepLoop(), stepStartOf(view)];
  const asking: Direction = {
    subject: 'stage',
    layers: [],
    pointers: [],
    moment: momentOf(view),
    start,
  };
  loop.at(view, asking, 0);
  for (let ms = 0; ms < 1e4; ms += 100)
    assert.equal(loop.at(view, { ...asking, loops: true }, ms).endMs, Infinity);
});

const viewIn = (term: number) => viewOf([nodeWith(1, '|', { term })], { speed: 0 });

/**
 * Plays a step that begins in `startTerm` and shows each of `terms` for `gapMs`. Returns one round of its replay, as
 * each term and how long it stays.
 */
function replayOf(
  loop: StepLoop,
  startTerm: number,
  terms: number[],
  gapMs = 200,
  speed = 0,
): string[] {
  const start = stepStartOf(viewIn(startTerm));
  const playing: Direction = {
    subject: 'stage',
    layers: [],
    pointers: [],
    moment: null,
    start,
    loops: true,
  };
  for (const [at, term] of terms.entries()) loop.at(viewIn(term), playing, at * gapMs);
  const result = { ...viewIn(terms.at(-1) ?? startTerm), speed };
  const played = { ...playing, moment: momentOf(result) };
  const round: string[] = [];
  let nowMs = loop.at(result, played, terms.length * gapMs).endMs;
  while (round.length < 1000) {
    const { view, isReplay, endMs } = loop.at(result, played, nowMs);
    if (!isReplay) break;
    round.push(`${view.nodes[0]?.report?.term} for ${endMs - nowMs}`);
    nowMs = endMs;
  }
  return round;
}

test('a replay shows each different view for 0.1 to 1.5 seconds, has at most 300 of them, and waits for time to stop', () => {
  assert.deepEqual(replayOf(new StepLoop(), 1, [1, 2, 2, 3]), [
    '1 for 900',
    '2 for 400',
    '3 for 100',
  ]);
  assert.equal(replayOf(new StepLoop(), 1, [1, 2, 3], 99)[1], '2 for 100');
  assert.equal(replayOf(new StepLoop(), 1, [1, 2, 3], 1501)[1], '2 for 1500');
  assert.equal(replayOf(new StepLoop(), 0, [...Array(301).keys()]).length, 300);
  assert.deepEqual(replayOf(new StepLoop(), 1, [1, 2], 200, 1), []);
});

test('a replay has no views of an earlier step, of an earlier run of its own step, or of another cluster', () => {
  const loop = new StepLoop();
  const termsOf = (startTerm: number, terms: number[]) =>
    replayOf(loop, startTerm, terms).map((text) => Number.parseInt(text, 10));
  assert.deepEqual(termsOf(1, [1, 2, 3]), [1, 2, 3]);
  assert.deepEqual(termsOf(3, [4, 5]), [3, 4, 5]);
  assert.deepEqual(termsOf(3, [6]), [3, 6]);
  assert.deepEqual(termsOf(1, [2, 3]), [2, 3]);
});

test('a step that only cuts links is labelled as a replay, although no node has changed', () => {
  const { frames } = play([(world) => world.act({ type: 'isolate', target: 'leader' })]);
  assert.ok(frames.some(({ isReplay, view }) => isReplay && view.links.length === 0));
});
