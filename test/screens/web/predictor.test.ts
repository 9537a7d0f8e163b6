import assert from 'node:assert/strict';
import { test } from 'node:test';
import { predictEvent } from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import { Predictor } from '../../../src/screens/web/page/sources/predictor.ts';

function settledWorld(): World {
  const world = createWorld({ seed: 7 });
  world.advance(2000);
  return world;
}

function whatNext(predictor: Predictor, world: World): readonly string[] | null {
  predictor.start(world);
  while (predictor.isRunningIn(world)) predictor.advance(40);
  return predictor.forecastFor(world);
}

test('the "What next?" feature announces each significant event of a failover once, before it happens', () => {
  const [world, predictor] = [settledWorld(), new Predictor()];
  world.act({ type: 'kill', target: 'leader' });
  const before = world.view.events.length;
  const happened = () => world.view.events.slice(before).flatMap((one) => predictEvent(one) ?? []);
  const told: string[] = [];
  for (let next = whatNext(predictor, world); next?.length; next = whatNext(predictor, world)) {
    assert.deepEqual(happened(), told);
    assert.equal(world.view.speed, 0);
    told.push(...next);
  }
  assert.deepEqual(happened(), told);
  assert.match(told.join('\n'), /will vote for.*will win.*will commit/s);
});

test('the "What next?" feature predicts nothing for a stable cluster, and does not advance its clock', () => {
  const world = settledWorld();
  assert.deepEqual(whatNext(new Predictor(), world), []);
  assert.deepEqual([world.nowMs, world.view.speed], [2000, 0]);
});

test('the simulator discards its prediction of the next event when the user restarts nodes or forks the simulation', () => {
  const [world, predictor] = [settledWorld(), new Predictor()];
  world.act({ type: 'kill', target: 'leader' });
  assert.equal(whatNext(predictor, world)?.length, 1);
  assert.equal(predictor.forecastFor(world.fork()), null);
  world.act({ type: 'restart', target: 'all' });
  assert.equal(predictor.forecastFor(world), null);
});
