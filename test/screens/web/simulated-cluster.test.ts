/** Tests the simulation behind the page: its clock, its client, and its branches. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { createWorld } from '../../../src/engines/world/index.ts';
import { SimulatedCluster } from '../../../src/screens/web/page/sources/simulated-cluster.ts';

/** Opens a shared run of one node, which has led for part of its one second. */
function open(t: TestContext) {
  let nowMs = 5000;
  t.mock.timers.enable({ apis: ['setInterval'] });
  t.mock.method(performance, 'now', () => nowMs);
  const world = createWorld({ nodes: 1, seed: 1 });
  world.advance(1000);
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
