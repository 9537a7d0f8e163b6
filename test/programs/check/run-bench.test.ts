/** Tests the figures of `bench` exactly, with connections that exist only in memory and take a chosen time. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { errorReply, okReply, type Reply } from '../../../src/core/base/index.ts';
import { type Address, toStatus } from '../../../src/core/control/index.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { type BenchCell, benchCells, runCell } from '../../../src/programs/check/bench-cell.ts';
import { type ClusterUnderTest, runBench } from '../../../src/programs/check/index.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { fakeClock } from './fake-clock.ts';

const { signal } = new AbortController();
const cell: BenchCell = { op: 'set', clients: 1, pipeline: 4, valueBytes: 8 };
const notLeader = errorReply('not leader');
const addressOf = (port: number) => ({ host: '127.0.0.1', port });

/** Answers each pipeline with what `react` returns for its first command. Returns the open connections. */
function serve(t: TestContext, react: (port: number, command: string[]) => Reply): Set<object> {
  const open = new Set<object>();
  t.mock.method(ClientConnection, 'open', async ({ port }: Address) => {
    const ask = (command: string[]) => setImmediate().then(() => react(port, command));
    const askAll = async (commands: string[][]) =>
      Array(commands.length).fill(await ask(commands[0] ?? []));
    open.add(ask);
    const close = () => open.delete(ask);
    return { ask, askAll, close, [Symbol.dispose]: close };
  });
  return open;
}

test('a benchmark follows a new leader, and computes its figures from the pipelines that succeeded', async (t) => {
  const clock = fakeClock(t);
  let count = 0;
  // The refusal takes 925 ms. Then 100 pipelines take 1.25 ms, 2.25 ms and so on, which makes 6 s in all.
  const open = serve(t, (port) => {
    clock.nowMs += count === 0 ? 925 : count + 0.25;
    count += 1;
    return port === 1 ? notLeader : okReply;
  });
  const figures = await runCell(async () => addressOf(count === 0 ? 1 : 2), cell, 6, signal);
  assert.deepEqual(figures, { ...cell, opsPerSecond: 67, p50Ms: 50.25, p99Ms: 99.25, refused: 1 });
  assert.equal(open.size, 0);
});

test('a GET benchmark gives up if the server refuses to store its keys more than 100 times', async (t) => {
  let refusals = 0;
  serve(t, () => {
    refusals += 1;
    return notLeader;
  });
  await assert.rejects(
    runCell(async () => addressOf(1), { ...cell, op: 'get' }, 0, signal),
    /takes no writes/,
  );
  assert.equal(refusals, 101);
});

test('bench reports the median round of each server, and the median and the longest of ten failovers', async (t) => {
  // One small load stands for all sixteen, which would write hundreds of megabytes.
  const cells = benchCells as BenchCell[];
  const all = cells.splice(0, cells.length, cell);
  t.after(() => cells.splice(0, 1, ...all));
  const clock = fakeClock(t, 0);
  const steps: string[] = [];
  const intents: string[] = [];
  const roundsMs: Record<number, (number | null)[]> = { 5379: [8, 2, 4], 1: [10, null, 20] };
  let refusalsLeft = 0;
  // n2 takes over after 10 ms in the first failover, 20 ms in the second, and so on.
  const duringFailover = (port: number) => {
    if (port !== 5380) return port === 5379 ? okReply : notLeader;
    clock.nowMs += 10;
    return refusalsLeft-- > 0 ? notLeader : okReply;
  };
  const open = serve(t, (port, [, , value]) => {
    if (value === 'is over') return duringFailover(port);
    const ms = steps.at(-1)?.startsWith('measuring') ? roundsMs[port]?.shift() : 0;
    clock.nowMs += ms ?? 1;
    return ms === null ? notLeader : okReply;
  });
  const cluster: ClusterUnderTest = {
    status: async () => toStatus(clusterView(), 0),
    dispatch: async (intent) => {
      refusalsLeft = intents.length / 2;
      intents.push(Object.values(intent).join(' '));
      return [];
    },
    onEvent: () => () => {},
  };
  const options = { secondsPerCell: 0, rounds: 3, against: addressOf(1), keyPrefix: 'bench:' };
  const run = await runBench(cluster, options, signal, ({ step, done, total }) =>
    steps.push(`${step} ${done}/${total}`),
  );
  assert.deepEqual(run, {
    throughput: [{ ...cell, opsPerSecond: 1000, p50Ms: 4, p99Ms: 4, refused: 0 }],
    against: [{ ...cell, opsPerSecond: 200, p50Ms: 20, p99Ms: 20, refused: 1 }],
    failover: { kills: 10, p50Ms: 50, maxMs: 100 },
  });
  assert.deepEqual(intents, Array(10).fill(['kill n1', 'restart all']).flat());
  assert.deepEqual(steps.slice(3, 6), [
    'warming up 3/4',
    'measuring SET and GET 0/1',
    'killing leaders 0/10',
  ]);
  // A client of the last failover may still be in one request and one sleep.
  await setImmediate().then(() => setImmediate());
  assert.equal(open.size, 0);
});
