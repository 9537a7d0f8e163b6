/** Tests the key that runs to the next notable event, on a simulated cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Intent, leaderOf } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { FastForward, forwardStepsMax } from '../../../src/screens/tui/input/fast-forward.ts';
import { decideAsWatcher } from '../../../src/screens/tui/input/read-only.ts';
import { initialUi, type StatusNote } from '../../../src/screens/tui/scene.ts';
import { FakeCluster, healthy } from './fixtures.ts';

function open(afterStep = () => {}) {
  const world = createWorld({ nodes: 3, seed: 1 });
  world.advance(2000);
  const notes: (StatusNote | null)[] = [];
  const dispatch = async (intent: Intent) => {
    const nodes = world.act(intent);
    if (intent.type === 'step') afterStep();
    return nodes;
  };
  const forward = new FastForward({ view: () => world.view, dispatch }, (note) => notes.push(note));
  const press = () => forward.run().then(() => notes.at(-1)?.text ?? '');
  return { world, forward, notes, press };
}

test('each press stops after one stage of an election, and says what happened', async () => {
  const { world, press } = open();
  world.act({ type: 'kill', target: 'leader' });
  for (const stage of [/asks for PreVotes/, /is a candidate/, /voted for/]) {
    assert.match(await press(), stage);
    assert.deepEqual([world.view.speed, leaderOf(world.view)], [0, null]);
  }
  assert.match(await press(), /won the election/);
  assert.match(await press(), /committed entry 2/);
  assert.equal(await press(), "nothing notable happened in 3 s of the cluster's time");
});

test('a refusal is notable even if it repeats an earlier one, and so is no event', async () => {
  const { world, press } = open();
  const target = world.view.nodes.find(({ id }) => id !== leaderOf(world.view)?.id)?.id ?? '';
  world.act({ type: 'speed', factor: 0 });
  for (const ending of [/ a PreVote for term 2: /, / a PreVote$/]) {
    world.act({ type: 'timeout', target });
    for (const text of [await press(), await press()]) {
      assert.match(text, new RegExp(`^n\\d refused ${target} `));
      assert.match(text, ending);
    }
    world.act({ type: 'step', count: 10 });
  }
  assert.match(await press(), /^nothing notable happened/);
});

test('resuming time, or the end of the UI, ends the run without a message', async () => {
  const resumed = open(() => resumed.world.act({ type: 'speed', factor: 1 }));
  const ended = open(() => ended.forward.stop());
  for (const { press, notes } of [resumed, ended]) {
    await press();
    assert.equal(notes.at(-1), null);
  }
});

test('a refused step is reported', async () => {
  const { world, press, notes } = open();
  world.act({ type: 'kill', target: 'all' });
  await press();
  assert.equal(notes.at(-1)?.isFailure, true);
});

test('a run is bounded even if no time passes, and a second press does not join it', async () => {
  const cluster = new FakeCluster({ ...healthy(), speed: 0 });
  const forward = new FastForward(cluster, () => {});
  await Promise.all([forward.run(), forward.run()]);
  assert.equal(cluster.intents.length, forwardStepsMax);
});

test('f starts a run, unless the terminal only watches', () => {
  assert.equal(decide('f', initialUi, healthy()).type, 'fastForward');
  const refused = decideAsWatcher('f', initialUi, healthy());
  assert.match(refused.type === 'update' ? (refused.ui.note?.text ?? '') : '', /you are watching/);
});
