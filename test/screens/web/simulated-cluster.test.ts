/** Tests the simulation behind the page: its clock, its client, and its branches. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type ClusterView, predictEvent } from '../../../src/core/control/index.ts';
import { createWorld, replayWorld, type World } from '../../../src/engines/world/index.ts';
import { SimulatedCluster } from '../../../src/screens/web/page/sources/simulated-cluster.ts';

/** A run of one node, which has led for part of its one second. */
function loneRun(): World {
  const world = createWorld({ nodes: 1, seed: 1 });
  world.advance(1000);
  return world;
}

/** A run with a write and two failovers, of which the user stepped through the second. It ends at half speed. */
function eventfulRun(): World {
  const world = createWorld({ nodes: 5, seed: 3 });
  world.advance(1000);
  world.act({ type: 'speed', factor: 0.25 });
  world.request('leader', 'SET a 1');
  world.advance(800);
  world.act({ type: 'kill', target: 'leader' });
  world.advance(4800);
  world.act({ type: 'speed', factor: 0 });
  world.act({ type: 'kill', target: 'leader' });
  for (let step = 0; step < 40; step += 1) world.act({ type: 'step', count: 1 });
  world.act({ type: 'speed', factor: 0.5 });
  world.advance(400);
  return world;
}

/** What the nodes have, and what has happened to them. */
function factsOf(view: ClusterView | null) {
  const nodes = view?.nodes.map(({ state, report: r }) => [state, r?.role, r?.term, r?.keys]);
  return { nodes, events: view?.events };
}

function open(t: TestContext, world = loneRun()) {
  let nowMs = 5000;
  t.mock.timers.enable({ apis: ['setInterval'] });
  t.mock.method(performance, 'now', () => nowMs);
  const cluster = new SimulatedCluster(world, []);
  const close = cluster.subscribe(() => {});
  const frameAfter = (ms: number) => {
    nowMs += ms;
    t.mock.timers.tick(40);
    return world.nowMs;
  };
  return { cluster, frameAfter, close };
}

test('a simulation follows real time by at most 200 ms a frame, unless it is stopped, rewound or not shown', async (t) => {
  const { cluster, frameAfter, close } = open(t);
  assert.equal(frameAfter(40), 1000);
  await cluster.dispatch({ type: 'speed', factor: 1 });
  cluster.subscribe(() => {})();
  assert.deepEqual([40, 50, 9000].map(frameAfter), [1040, 1090, 1290]);
  cluster.seek(900);
  assert.deepEqual(
    [frameAfter(40), cluster.nowMs(), cluster.state().timersRun],
    [1290, 900, false],
  );
  cluster.seek(1290);
  assert.deepEqual(
    [frameAfter(40), cluster.nowMs(), cluster.state().timersRun],
    [1330, 1330, true],
  );
  close();
  assert.equal(frameAfter(40), 1330);
  assert.equal(cluster.timeText(new Date(1330).toISOString()), '1.330 s');
});

test('a command in the past starts a branch with its own entries, but a refused action does not', async (t) => {
  const { cluster, frameAfter } = open(t);
  const [first, courses] = [cluster.branch, new Set([cluster.state().course])];
  await cluster.dispatch({ type: 'speed', factor: 1 });
  cluster.commands.set('2 1', 'SET a 1');
  cluster.seek(900);
  courses.add(cluster.state().course);
  await assert.rejects(cluster.dispatch({ type: 'kill', target: 'n7' }));
  assert.ok(cluster.isPast);
  const reply = cluster.send(
    'n1',
    'raft session ann 1; incr n; raft session ann 1; incr n; incr n; get n; get n',
  );
  frameAfter(100);
  assert.deepEqual((await reply).lines, [
    'OK',
    '(integer) 1',
    'OK',
    '(integer) 1',
    '(integer) 2',
    '"2" (2 times)',
  ]);
  assert.deepEqual(
    [cluster.branches.map(({ fromMs }) => fromMs), cluster.commands.size],
    [[0, 900], 0],
  );
  cluster.commands.set('2 1', 'INCR n');
  cluster.show(first);
  assert.deepEqual([cluster.state().view?.nodes[0]?.report?.keys, cluster.commands.size], [0, 0]);
  assert.equal(courses.add(cluster.state().course).size, 3);
  cluster.predict();
  frameAfter(40);
  assert.deepEqual(cluster.state().prediction, []);
});

test('time stands still in the past, and resuming it plays what happened, up to the present and without a branch', async (t) => {
  const world = eventfulRun();
  const { cluster, frameAfter } = open(t, world);
  cluster.seek(900);
  assert.equal(cluster.state().view?.speed, 0);
  await cluster.dispatch({ type: 'speed', factor: 1 });
  frameAfter(50);
  await cluster.dispatch({ type: 'speed', factor: 0 });
  frameAfter(50);
  assert.deepEqual([cluster.nowMs(), cluster.state().view?.speed], [950, 0]);
  assert.notDeepEqual(cluster.state().view?.held, []);
  await cluster.dispatch({ type: 'speed', factor: 1 });
  for (let untilMs = 1100; untilMs < 2300; untilMs += 150) {
    frameAfter(150);
    assert.deepEqual([cluster.nowMs(), cluster.state().view?.speed], [untilMs, 1]);
    assert.deepEqual(factsOf(cluster.state().view), factsOf(world.fork(untilMs).view));
  }
  for (let frame = 0; frame < 20; frame += 1) frameAfter(150);
  assert.deepEqual([cluster.isPast, cluster.branches.length], [false, 1]);
  assert.equal(cluster.state().view, world.view);
});

test('steps in the past go through every event of the run, and end in its stopped present', async (t) => {
  const world = eventfulRun();
  const { cluster } = open(t, world);
  await cluster.dispatch({ type: 'speed', factor: 1 });
  const endMs = world.nowMs;
  cluster.seek(1150);
  let latest = cluster.state().view;
  for (let step = 0; step < 1000 && cluster.isPast; step += 1) {
    latest = cluster.state().view;
    await cluster.dispatch({ type: 'step', count: 1 });
  }
  assert.deepEqual(factsOf(latest).nodes, factsOf(world.view).nodes);
  assert.deepEqual(
    [cluster.isPast, cluster.branches.length, cluster.nowMs(), world.view.speed],
    [false, 1, endMs, 0],
  );
});

test('"What next?" in the past announces each turning point of the run before it is shown, without a branch', (t) => {
  const world = eventfulRun();
  const { cluster, frameAfter } = open(t, world);
  const told = (view: ClusterView | null) =>
    view?.events.flatMap((event) => predictEvent(event) ?? []) ?? [];
  cluster.seek(1100);
  const announced = told(cluster.state().view);
  for (cluster.predict(); cluster.isPast; cluster.predict()) {
    for (let frame = 0; frame < 20; frame += 1) frameAfter(100);
    const { view, prediction } = cluster.state();
    assert.deepEqual(told(view), announced);
    assert.ok(prediction?.length);
    announced.push(...prediction);
  }
  assert.deepEqual([announced, cluster.branches.length], [told(world.view), 1]);
  assert.equal(announced.filter((text) => text.includes('will win')).length, 3);
});

test("a branch has the user's speed, not that of the moment at which it starts", async (t) => {
  const { cluster } = open(t, eventfulRun());
  const speedAfter = async (act: () => unknown) => {
    cluster.seek(500);
    await act();
    const speed = cluster.state().view?.speed;
    cluster.show(cluster.branches[0] ?? assert.fail());
    return speed;
  };
  const kill = () => cluster.dispatch({ type: 'kill', target: 'n2' });
  assert.equal(await speedAfter(kill), 0);
  assert.equal(await speedAfter(() => cluster.continueFromHere()), 0.5);
  await cluster.dispatch({ type: 'speed', factor: 0.1 });
  assert.equal(await speedAfter(kill), 0.1);
  assert.equal(cluster.branches.length, 4);
});

test('a message of the past can be lost, which starts a stopped branch that a link can replay', async (t) => {
  const { cluster, frameAfter } = open(t, eventfulRun());
  cluster.seek(900);
  await assert.rejects(cluster.dispatch({ type: 'lose', event: '99999' }));
  assert.deepEqual([cluster.isPast, cluster.branches.length], [true, 1]);
  await cluster.dispatch({ type: 'speed', factor: 1 });
  frameAfter(105);
  await cluster.dispatch({ type: 'speed', factor: 0 });
  const message = cluster.state().view?.held.find((event) => event.type === 'message');
  await cluster.dispatch({ type: 'lose', event: String(message?.number) });
  const { world, fromMs } = cluster.branch;
  assert.deepEqual([fromMs, world.view.speed], [1005, 0]);
  assert.ok(world.messages().find(({ number }) => number === message?.number)?.isLost);
  assert.deepEqual(replayWorld(world.recipe).messages(), world.messages());
});
