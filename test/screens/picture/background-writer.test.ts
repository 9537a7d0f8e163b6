import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { ClusterView, Question } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import {
  BackgroundWriter,
  lineReplyOf,
  logGrid,
  logLabels,
  noWrites,
  tallyText,
  type WriteTally,
} from '../../../src/screens/picture/index.ts';
import { eventsOf, nodeWith, viewOf } from './made-up.ts';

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
  await run(20_400);
  await run(1000, false);
  cluster.refusesReads = true;
  cluster.world.act({ type: 'kill', target: 'leader' });
  assert.equal(tallyText(await run(3000, false)), '102 writes acknowledged, 102 not read yet');
  cluster.refusesReads = false;
  assert.equal(tallyText(await run(1000, false)), '102 writes acknowledged, all read back');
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
  assert.equal(tallyText({ ...noWrites, uncertain: 1 }), '1 write uncertain');
  assert.equal(
    tallyText({ ...noWrites, acknowledged: 1000, uncertain: 100 }),
    '1000 writes acknowledged, all read back; 100 uncertain',
  );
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

/** Starts a writer on a made-up leader, whose data and replies the test controls. */
function startOnFake(t: TestContext, rest: Partial<ClusterView>) {
  t.mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const keysBySerial = new Map<string, string>();
  const leader = {
    term: 2,
    log: '2|',
    keysBySerial,
    writes: 0,
    reads: 0,
    refusesReads: false,
    reply: async () => 'OK',
    /** The reply to a read is decided at once, but arrives only when this resolves. */
    readDelay: async () => {},
  };
  const tallies: WriteTally[] = [];
  const writer = new BackgroundWriter({
    view: () => viewOf([nodeWith(1, leader.log, { role: 'leader', term: leader.term })], rest),
    send: async (_, [command, key = '', ...serials]) => {
      if (command === 'SMISMEMBER') {
        leader.reads += 1;
        if (leader.refusesReads) return { lines: ['(error) TRYAGAIN'], isFailure: true };
        const lines = serials.map((one) => `(integer) ${+keysBySerial.has(one)}`);
        await leader.readDelay();
        return { lines, isFailure: false };
      }
      leader.writes += 1;
      const line = await leader.reply();
      if (line === 'OK') keysBySerial.set(String(serials), key);
      return { lines: [line], isFailure: line !== 'OK' };
    },
    ask: async (question: Question) => {
      assert.ok(question.type === 'keys');
      const pairs = [...keysBySerial].filter(([, key]) => key.startsWith(question.prefix));
      return {
        pairs: pairs.slice(0, question.max).map(([value, key]) => ({ key, value })),
      } as never;
    },
    onChange: (tally) => tallies.push(tally),
  });
  writer.setRunning(true);
  const run = async (rounds: number) => {
    for (let round = 0; round < rounds; round += 1) {
      t.mock.timers.tick(200);
      await setImmediate();
    }
    return tallies.at(-1) ?? noWrites;
  };
  /** Makes `count` writes, and then rests for a round so that the last one is read back. */
  const write = async (count: number) => {
    writer.setRunning(true);
    await run(count);
    writer.setRunning(false);
    return run(1);
  };
  /** Holds back the reply to the next read, until the returned function is called. */
  const holdRead = () => {
    let release = () => {};
    leader.readDelay = () =>
      new Promise((resolve) => {
        release = resolve;
        leader.readDelay = async () => {};
      });
    return () => release();
  };
  return { leader, writer, tallies, run, write, holdRead };
}

for (const [place, rest, keys] of [
  ['a set', {}, 1],
  ['separate keys', { supports: [] }, 99],
] as const) {
  test(`background writes to ${place} count as lost while the latest leader lacks them`, async (t) => {
    const { leader, writer, run } = startOnFake(t, rest);
    await run(102);
    writer.setRunning(false);
    await run(1);
    const firstKey = leader.keysBySerial.get('1') ?? '';
    for (const serial of ['1', '100', '102']) leader.keysBySerial.delete(serial);
    leader.term += 1;
    assert.deepEqual(await run(2), { ...noWrites, acknowledged: 102, lost: 3, keys });
    leader.keysBySerial.set('1', firstKey);
    leader.term += 1;
    assert.equal((await run(2)).lost, 2);
    writer.stop();
    leader.keysBySerial.clear();
    leader.term += 1;
    assert.equal((await run(2)).lost, 2);
  });
}

test('a background write that fails is uncertain, unless it was refused or never reached the node', async (t) => {
  const { leader, run } = startOnFake(t, {});
  const tallies = [];
  for (const outcome of [
    '(error) READONLY',
    new Error('ECONNREFUSED'),
    '(error) UNCERTAIN',
    new Error('closed'),
    'OK',
  ]) {
    leader.reply = async () => (outcome instanceof Error ? Promise.reject(outcome) : outcome);
    const { uncertain, isFailing } = await run(1);
    tallies.push([uncertain, isFailing]);
  }
  assert.deepEqual(tallies, [
    [0, true],
    [0, true],
    [1, true],
    [2, true],
    [2, false],
  ]);
});

for (const [speed, rounds] of [
  [2, 5],
  [0.5, 10],
] as const) {
  test(`at speed ${speed}, background writes fail after ${200 * rounds} ms without a reply, and at most five of them wait`, async (t) => {
    const { leader, run } = startOnFake(t, { speed });
    await run(2);
    leader.reply = () => new Promise(() => {});
    assert.deepEqual([(await run(rounds - 1)).isFailing, (await run(1)).isFailing], [false, true]);
    await run(2);
    assert.equal(leader.writes, 2 + 5);
  });
}

test('a new leader is not blamed for missing writes until it has applied the entries of earlier terms', async (t) => {
  const { leader, run, write } = startOnFake(t, {});
  await write(3);
  leader.keysBySerial.delete('3');
  Object.assign(leader, { term: 3, log: '2|23' });
  assert.equal(tallyText(await run(2)), '3 writes acknowledged, 3 not read yet');
  leader.log = '223|3';
  assert.equal(tallyText(await run(1)), '3 writes acknowledged, 1 LOST');
  // A student's leader may have no entry of its own term.
  leader.keysBySerial.delete('2');
  Object.assign(leader, { term: 4, log: '2233|' });
  assert.equal(tallyText(await run(1)), '3 writes acknowledged, 2 LOST');
});

test('only one read waits for a leader, and its late reply does not hide what the next leader has lost', async (t) => {
  const { leader, writer, run, holdRead } = startOnFake(t, {});
  const release = holdRead();
  assert.equal(tallyText(await run(3)), '', 'a write is not counted during its first read');
  writer.setRunning(false);
  assert.equal(tallyText(await run(6)), '3 writes acknowledged, 3 not read yet');
  assert.equal(leader.reads, 1);
  leader.keysBySerial.clear();
  leader.term += 1;
  await run(1);
  release();
  assert.deepEqual(await run(1), { ...noWrites, acknowledged: 3, lost: 3 });
});

test("a former leader's late refusal does not make the writes to the next leader look failing", async (t) => {
  const { leader, tallies, run } = startOnFake(t, {});
  let answer = (_line: string) => {};
  leader.reply = () =>
    new Promise((resolve) => {
      answer = resolve;
    });
  await run(1);
  Object.assign(leader, { term: 3, reply: async () => 'OK' });
  await run(1);
  answer('(error) UNCERTAIN');
  await setImmediate();
  assert.deepEqual([tallies.at(-1)?.uncertain, tallies.at(-1)?.isFailing], [1, false]);
});

test('writes that a client deletes after a failover are not lost when the leader changes again', async (t) => {
  const { leader, tallies, run, write } = startOnFake(t, {});
  await write(3);
  leader.term += 1;
  await run(1);
  leader.keysBySerial.clear();
  await write(1);
  leader.term += 1;
  assert.equal(tallyText(await write(2)), '2 writes acknowledged, all read back');
  assert.ok(tallies.every(({ lost }) => lost === 0));
});

test('the tally starts again when a lesson replaces the cluster, but not when old events are forgotten', async (t) => {
  const eventsAt = (...times: number[]) => eventsOf(times.map((ms) => [ms, 'n1', 'snapshotTaken']));
  const cluster = { events: eventsAt(1, 2) };
  const { leader, write } = startOnFake(t, cluster);
  await write(2);
  cluster.events = eventsAt(2, 3);
  assert.equal(tallyText(await write(1)), '3 writes acknowledged, all read back');
  for (const events of [eventsAt(4), []]) {
    cluster.events = events;
    leader.keysBySerial.clear();
    leader.term += 1;
    assert.equal(tallyText(await write(2)), '2 writes acknowledged, all read back');
  }
});

test('the background writer reports nothing while it rests, on resuming, or after it has been stopped', async (t) => {
  const { leader, writer, tallies, run, write, holdRead } = startOnFake(t, {});
  await write(2);
  const [reported, reads] = [[...tallies], leader.reads];
  await run(10);
  assert.equal(leader.reads, reads);
  const release = holdRead();
  writer.setRunning(true);
  await run(1);
  writer.stop();
  release();
  await run(2);
  assert.deepEqual([tallies, leader.writes], [reported, 3]);
});

test('writes are unread, not lost, while a new leader answers reads with an error', async (t) => {
  const { leader, run, write } = startOnFake(t, {});
  await write(2);
  Object.assign(leader, { term: 3, refusesReads: true });
  assert.equal(tallyText(await run(2)), '2 writes acknowledged, 2 not read yet');
  leader.refusesReads = false;
  assert.equal(tallyText(await run(1)), '2 writes acknowledged, all read back');
});

test('a new leader has a second to answer before writes count as failing again', async (t) => {
  const { leader, run } = startOnFake(t, {});
  leader.reply = async () => '(error) READONLY';
  assert.ok((await run(1)).isFailing);
  Object.assign(leader, { term: 3, reply: () => new Promise(() => {}) });
  assert.deepEqual([(await run(5)).isFailing, (await run(1)).isFailing], [false, true]);
});

test('background writes count as failing as soon as there is no leader', async (t) => {
  const cluster = {};
  const { run } = startOnFake(t, cluster);
  assert.equal((await run(2)).isFailing, false);
  Object.assign(cluster, { nodes: [nodeWith(1, '2|')] });
  assert.equal((await run(1)).isFailing, true);
});
