/** Performs random user actions on a simulated cluster, and checks every state that a UI would show. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError, Prng } from '../../../src/core/base/index.ts';
import type { DiskFault, Intent } from '../../../src/core/control/index.ts';
import { createWorld, replayWorld, type World } from '../../../src/engines/world/index.ts';
import { findImpossible } from '../../helpers/frames.ts';

const seeds = 15;
const actsPerSeed = 40;
const disks: readonly DiskFault['type'][] = ['ok', 'slow', 'full', 'failing', 'lying'];

function drawIntent(prng: Prng, world: World): Intent {
  const ids = world.view.nodes.map(({ id }) => id as string);
  const [from = '', to = ''] = prng.shuffle([...ids]);
  const target = prng.pick([...ids, 'leader']);
  const held = prng.pick([...world.messages().map(({ number }) => String(number)), ...ids]);
  return prng.pick<Intent>([
    { type: 'kill', target },
    { type: 'stop', target },
    { type: 'restart', target: 'all' },
    { type: 'restart', target: 'all' },
    { type: 'pause', target },
    { type: 'resume', target: 'all' },
    { type: 'cut', from, to, oneWay: prng.chance(0.5) },
    { type: 'link', from, to, oneWay: true, drop: 0.3, delayMs: 20, jitterMs: 200 },
    { type: 'isolate', target },
    { type: 'heal' },
    { type: 'disk', target: from, fault: drawDiskFault(prng) },
    { type: 'add', learner: prng.chance(0.5) },
    { type: 'promote', target: from },
    { type: 'remove', target },
    { type: 'transfer', target: from },
    { type: 'snapshot', target: 'all' },
    { type: 'speed', factor: prng.pick([0, 0.1, 1, 1]) },
    { type: 'step', count: prng.between(1, 30) },
    { type: 'align' },
    { type: 'timeout', target: from },
    { type: prng.pick(['run', 'lose', 'delay'] as const), event: held },
    { type: 'undo' },
  ]);
}

function drawDiskFault(prng: Prng): DiskFault {
  const type = prng.pick(disks);
  return type === 'slow' ? { type, delayMs: 30 } : { type };
}

/** Runs an action, and ignores the LetoError with which an inapplicable action is rejected. */
function act(doIt: () => void): void {
  try {
    doIt();
  } catch (error) {
    if (!(error instanceof LetoError) || error.code === 'LETO_ASSERTION') throw error;
  }
}

test('random user actions never put a simulated cluster into an impossible Raft state, and produce the same events when replayed', () => {
  for (let seed = 1; seed <= seeds; seed += 1) {
    const prng = new Prng(seed);
    const world = createWorld({ seed, nodes: prng.between(1, 6) });
    for (let count = 0; count < actsPerSeed; count += 1) {
      act(() => world.act(drawIntent(prng, world)));
      act(() => world.request(prng.pick(['leader', 'n1', 'n2']), `INCR key-${prng.below(3)}`));
      world.advance(prng.below(400));
      assert.equal(findImpossible(world.view), null, `seed ${seed}`);
    }
    const again = replayWorld(world.recipe);
    assert.deepEqual(again.view.events, world.view.events, `seed ${seed}`);
    assert.deepEqual(again.messages(), world.messages(), `seed ${seed}`);
  }
});
