/** Tests the measurement of one benchmark cell (one load configuration) against a fake server. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { errorReply, type Reply } from '../../../src/core/base/index.ts';
import { percentile } from '../../../src/core/base/percentile.ts';
import { type BenchCell, benchCells, runCell } from '../../../src/programs/check/bench-cell.ts';
import { fakeClock } from './fake-clock.ts';
import { FakeMember } from './fake-member.ts';
import { FakeNode } from './fake-node.ts';

const { signal } = new AbortController();
const cell: BenchCell = { op: 'set', clients: 3, pipeline: 4, valueBytes: 64 };

/** Runs a benchmark of at least one pipeline against a fake server, whose replies come from `react`. */
async function measure(change: Partial<BenchCell>, react: (args: string[]) => Reply, seconds = 0) {
  await using node = await FakeNode.listen(react);
  const figures = await runCell(async () => node.address, { ...cell, ...change }, seconds, signal);
  return { figures, commands: node.commands };
}

test('the benchmark runs sixteen distinct combinations of command, client count, pipeline depth and value size', () => {
  assert.equal(benchCells.length, 16);
  assert.equal(new Set(benchCells.map((each) => JSON.stringify(each))).size, 16);
  assert.deepEqual(benchCells.at(-1), { op: 'get', clients: 200, pipeline: 64, valueBytes: 1024 });
});

test('a benchmark run sends whole pipelines and reports throughput and latency percentiles', async () => {
  const member = new FakeMember('n1');
  const { figures, commands } = await measure({}, (args) => member.answer(args));
  assert.ok(commands.length > 0);
  assert.equal(commands.length % cell.pipeline, 0);
  for (const [name, , value] of commands) assert.deepEqual([name, value?.length], ['SET', 64]);
  assert.ok(figures.opsPerSecond > 0);
  assert.equal(figures.refused, 0);
  assert.ok((figures.p50Ms ?? 0) > 0);
  assert.ok((figures.p99Ms ?? 0) >= (figures.p50Ms ?? 0));
});

test('each benchmark SET uses a unique, incompressible value', async (t) => {
  const clock = fakeClock(t);
  const member = new FakeMember('n1');
  const change = { valueBytes: 1024, pipeline: 100 };
  const answerSlowly = (args: string[]) => {
    clock.nowMs += 1;
    return member.answer(args);
  };
  const { commands } = await measure(change, answerSlowly, 0.4);
  assert.ok(commands.length > cell.clients * change.pipeline, 'no client sent a second pipeline');
  const values = commands.map(([, , value]) => value);
  assert.equal(new Set(values).size, commands.length);
  const bytes = Buffer.from(values.join(''), 'latin1');
  assert.equal(bytes.length, 1024 * commands.length);
  assert.ok(deflateSync(bytes).length >= bytes.length);
});

test('a GET benchmark reads existing keys with values of the configured size', async () => {
  const member = new FakeMember('n1');
  const sizes = new Set<number>();
  await measure({ op: 'get', valueBytes: 10, clients: 1, pipeline: 1001 }, (args) => {
    const reply = member.answer(args);
    if (args[0] === 'GET') sizes.add(reply.type === 'bulk' ? reply.bytes.length : 0);
    return reply;
  });
  assert.deepEqual([...sizes], [10]);
  assert.equal(member.machine.store.size, 10_000);
});

test('a benchmark counts pipelines that get a "not leader" error, but excludes them from throughput and latency', async () => {
  const { figures } = await measure({}, () => errorReply('not leader'));
  assert.ok(figures.refused > 0);
  const { opsPerSecond, p50Ms, p99Ms } = figures;
  assert.deepEqual([opsPerSecond, p50Ms, p99Ms], [0, null, null]);
});

test('a non-retryable error such as OOM aborts the benchmark run', async () => {
  const refuse = () => errorReply('OOM command not allowed');
  for (const op of ['set', 'get'] as const) {
    await assert.rejects(measure({ op }, refuse), {
      code: 'LETO_NODE_STATE',
      message: /OOM/,
    });
  }
});

test('a benchmark run that is over does not search for the leader again', async (t) => {
  await using node = await FakeNode.listen((args) => new FakeMember('n1').answer(args));
  const findServer = t.mock.fn(async () => node.address);
  await runCell(findServer, cell, 0, signal);
  assert.equal(findServer.mock.callCount(), 1);
});

test('percentile uses the nearest-rank method', () => {
  const values = Array.from({ length: 100 }, (_, at) => 100 - at);
  assert.deepEqual(
    [0.5, 0.99, 1].map((share) => percentile(values, share)),
    [50, 99, 100],
  );
  assert.equal(percentile([7], 0.5), 7);
  assert.equal(percentile([10, 9], 0.5), 9);
  assert.equal(percentile([], 0.5), null);
});
