/**
 * Tests the limits on saved simulations (recipes) and on links that contain one. Both are untrusted input, so they are
 * validated first and replayed in small steps.
 */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/index.ts';
import {
  actsMax,
  createWorld,
  replayInSteps,
  replayWorld,
  type WorldRecipe,
} from '../../../src/engines/world/index.ts';
import { linkLimits } from '../../../src/screens/picture/index.ts';
import {
  fromWorldLink,
  linkToShare,
  replayOfLink,
} from '../../../src/screens/web/page/sources/world-link.ts';
import { mapValues } from '../../helpers/hostile-text.ts';

const hourMs = 3_600_000;

function recipeWith(change: object): WorldRecipe {
  return { version: 2, options: {}, acts: [], nowMs: 0, ...change };
}

function assertRefused(change: object, message: RegExp): void {
  assert.throws(() => replayWorld(recipeWith(change)), { code: 'LETO_BAD_OPTION', message });
}

test('replaying a simulation is limited to 24 simulated hours, or proportionally more with a longer heartbeat interval', () => {
  assertRefused({ nowMs: 1e12 }, /at most 86400000 ms \(24 h\)/);
  assertRefused({ nowMs: hourMs, options: { heartbeatMs: 1 } }, /at most 1728000 ms/);
  assert.equal(replayWorld(recipeWith({ nowMs: 1e12 }), 10).nowMs, 10);
  const options = { nodes: 1, heartbeatMs: 29_000, electionTimeoutMs: [59_000, 60_000] };
  const slow = recipeWith({ nowMs: 25 * hourMs, options });
  assert.equal(replayWorld(slow).nowMs, 25 * hourMs);
});

test('replaying a saved simulation enforces the limit on simulated time, even when the clock advances one event at a time', () => {
  const options = { nodes: 1, speed: 0, heartbeatMs: 20_000, electionTimeoutMs: [50_000, 60_000] };
  const acts = [{ atMs: 0, intent: { type: 'step', count: 10_000 } }];
  const replay = replayInSteps(recipeWith({ options, acts }), { msMax: 1000 });
  assert.throws(() => [...replay], /a replay covers at most 400000 ms/);
});

test('a saved simulation that contains a 65 MiB command can be loaded', () => {
  const words = ['del', ...Array(65).fill('k'.repeat(1024 ** 2))];
  const recipe = recipeWith({ nowMs: 1, acts: [{ atMs: 1, node: 'n1', words }] });
  assert.equal(replayWorld(recipe, 0).nowMs, 0);
});

test('a saved simulation with too many actions, deep nesting or long lists is rejected', () => {
  const heal = { atMs: 0, intent: { type: 'heal' } };
  const deep = JSON.parse('['.repeat(50_000) + ']'.repeat(50_000));
  assertRefused({ acts: Array(actsMax + 1).fill(heal) }, /at most 100000/);
  assertRefused({ options: { nodes: deep } }, /the options .* levels of nesting/);
  assertRefused(
    { acts: [heal, { atMs: 0, intent: { type: 'kill', target: deep } }] },
    /act 2 .* nesting/,
  );
  const groups = Array(101).fill(['n1']);
  assertRefused({ acts: [{ atMs: 0, intent: { type: 'partition', groups } }] }, /100 items/);
});

test('replaying a saved simulation throws no error other than LetoError, whichever field holds an invalid value', () => {
  const world = createWorld({ nodes: 2, seed: 1, latencyMs: [1, 2], reads: 'local' });
  world.act({ type: 'partition', groups: [['n1']] });
  world.act({ type: 'disk', target: 'n1', fault: { type: 'slow', delayMs: 1 } });
  world.request('n1', 'set a 1', { session: { id: 's', serial: 1 } });
  const places = new Set<string>();
  mapValues(world.recipe, (value, place) => {
    places.add(place);
    return value;
  });
  for (const place of places) {
    for (const wrong of [undefined, null, 'x', 1e300, { toString: 0 }]) {
      try {
        replayWorld(mapValues(world.recipe, (value, own) => (own === place ? wrong : value)));
      } catch (error) {
        assert.ok(error instanceof LetoError, `${place} = ${JSON.stringify(wrong)}: ${error}`);
      }
    }
  }
});

test('a simulation opened from a link is replayed in small slices, even within a single long-running action', () => {
  const waiting = replayOfLink(recipeWith({ nowMs: linkLimits.replayMsMax }));
  assert.ok(Number(waiting.next().value) < 1000);
  const acts = [{ atMs: 0, intent: { type: 'step', count: 100 } }];
  assert.ok([...replayOfLink(recipeWith({ options: { speed: 0 }, acts }))].length > 100);
});

test('a link to a saved simulation can be neither created nor opened if it is too long or covers too much simulated time', async () => {
  const late = recipeWith({ nowMs: linkLimits.replayMsMax + 1 });
  assert.throws(() => replayOfLink(late), /168 h/);
  await assert.rejects(() => linkToShare(late), /168 h/);
  // Links are compressed, so use the output of a hash, which cannot be compressed, to make one that is too long.
  const noise = createHash('shake256', { outputLength: 0.75 * linkLimits.madeLengthMax }).digest(
    'base64',
  );
  const words = ['set', 'a', noise];
  await assert.rejects(
    () => linkToShare(recipeWith({ acts: [{ atMs: 0, node: 'n1', words }] })),
    /the limit is 2000000/,
  );
  await assert.rejects(
    () => fromWorldLink(`#world=${'A'.repeat(linkLimits.openedLengthMax)}`),
    /the limit is/,
  );
});

test('a malformed saved simulation is refused with the part that is wrong', () => {
  for (const change of [{ version: '2' }, { options: [] }, { acts: {} }, { nowMs: -1 }])
    assertRefused(change, /not the recipe of a world/);
  assertRefused({ options: { nodes: {} } }, /an option of the world is a number/);
  const act = { atMs: 0, node: 'n1', words: ['get', '\xff'] };
  const second = (change: object) => ({ acts: [act, { ...act, ...change }] });
  assertRefused(second({ atMs: -1 }), /act 2 .* no valid time/);
  assertRefused(second({ intent: 'heal' }), /act 2 .* no valid intent/);
  for (const change of [{ node: 1 }, { words: 'get' }, { words: [1] }, { words: ['\u0100'] }])
    assertRefused(second(change), /act 2 .* no valid command/);
  assert.throws(() => replayWorld(recipeWith(second({ node: 'n9' }))), {
    code: 'LETO_NO_SUCH_NODE',
  });
  assert.equal(replayWorld(recipeWith(second({ atMs: 1 }))).recipe.acts.length, 1);
});
