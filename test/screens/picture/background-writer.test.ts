import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { createWorld } from '../../../src/engines/world/index.js';
import {
  BackgroundWriter,
  lineReplyOf,
  logGrid,
  logLabels,
  noWrites,
  tallyText,
} from '../../../src/screens/picture/index.js';

/**
 * Starts `count` writers on a simulated cluster. `tallies` records the counts of the first writer.
 */
function start(t: TestContext, count = 1) {
  t.mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const cluster = { world: createWorld({ nodes: 3, seed: 1 }), refusesReads: false };
  cluster.world.advance(2000);
  const tallies = [noWrites];
  const waiting: (() => void)[] = [];
  const send = async (node: string, words: readonly string[]) => {
    if (cluster.refusesReads && words[0] !== 'SADD') throw new Error('the connection closed');
    const request = cluster.world.request(node, words);
    while (!request.reply) await new Promise<void>((resolve) => waiting.push(resolve));
    return lineReplyOf([request.reply]);
  };
  const writers = Array.from(
    { length: count },
    (_, at) =>
      new BackgroundWriter({
        view: () => cluster.world.view,
        send,
        ask: async (question) => cluster.world.ask(question),
        onChange: (tally) => at === 0 && tallies.push(tally),
      }),
  );
  const run = async (ms: number, isOn = true) => {
    for (const writer of writers) writer.setRunning(isOn);
    for (let passed = 0; passed < ms; passed += 50) {
      t.mock.timers.tick(50);
      cluster.world.advance(50);
      for (const wake of waiting.splice(0)) wake();
      await setImmediate();
    }
    return tallies.at(-1) ?? noWrites;
  };
  return { cluster, tallies, run };
}

test('two write generators can share a cluster, and each reads back all of its own writes', async (t) => {
  const { cluster, tallies, run } = start(t, 2);
  cluster.world.request('leader', 'SET trickle 7');
  await run(4000);
  assert.deepEqual(await run(1000, false), { ...noWrites, acknowledged: 20, keys: 1 });
  assert.ok(tallies.every(({ unread, isFailing }) => unread === 0 && !isFailing));
  const report = cluster.world.view.nodes[0]?.report;
  assert.deepEqual([report?.keys, report?.lastLogIndex], [3, 42]);
});

test('the write generator reads back its acknowledged writes after a failover, even if it has stopped writing', async (t) => {
  const { cluster, run } = start(t);
  await run(30_000);
  await run(1000, false);
  cluster.refusesReads = true;
  cluster.world.act({ type: 'kill', target: 'leader' });
  assert.equal(tallyText(await run(3000, false)), '150 writes acknowledged, 150 not read yet');
  cluster.refusesReads = false;
  assert.equal(tallyText(await run(1000, false)), '150 writes acknowledged, all read back');
});

for (const type of ['isolate', 'pause'] as const) {
  test(`after "${type} leader", background writes continue on the new leader and none is lost`, async (t) => {
    const { cluster, run } = start(t);
    await run(1150);
    cluster.world.act({ type, target: 'leader' });
    const { acknowledged, uncertain, ...rest } = await run(8000);
    assert.ok(acknowledged > 30);
    assert.equal(uncertain > 0, type === 'isolate');
    assert.deepEqual(rest, { lost: 0, unread: 0, keys: 1, isFailing: false });
    cluster.world.act({ type, target: 'leader' });
    assert.ok((await run(2000)).isFailing);
  });
}

for (const isOn of [true, false]) {
  test(`the write generator does not report keys deleted by FLUSHALL as lost writes (generator ${isOn ? 'on' : 'off'})`, async (t) => {
    const { cluster, tallies, run } = start(t);
    await run(4000);
    await run(500, isOn);
    cluster.world.request('leader', 'FLUSHALL');
    assert.ok((await run(1000, isOn)).acknowledged <= 5);
    cluster.world.act({ type: 'kill', target: 'leader' });
    await run(3000, isOn);
    assert.ok(tallies.every(({ lost }) => lost === 0));
  });
}

test("the write generator's status line shows how many acknowledged writes were lost, and fits in 54 characters", () => {
  assert.equal(tallyText(noWrites), '');
  assert.equal(
    tallyText({ ...noWrites, acknowledged: 42, lost: 7 }),
    '42 writes acknowledged, 7 LOST',
  );
  assert.ok(
    tallyText({ ...noWrites, acknowledged: 80_000, unread: 1, uncertain: 20_000 }).length <= 54,
  );
});

test('the log view labels an automatically generated write with its number, such as w#41, instead of its command', () => {
  const world = createWorld({ nodes: 1, seed: 1 });
  world.advance(2000);
  const grid = logGrid(world.view, { narrow: 9, wide: 9 }, null);
  for (const command of ['SADD trickle:0123abcd 41', 'SET trickle:0123abcd:0:41 41']) {
    assert.equal(logLabels(grid, () => command, 200).texts[0]?.[0], 'w#41');
  }
});
