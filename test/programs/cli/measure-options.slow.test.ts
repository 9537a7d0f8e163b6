/** How the options of `stress` and `bench` shape the load on a real cluster. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { type BenchCell, benchCells } from '../../../src/programs/check/bench-cell.ts';
import { Inserter } from '../../../src/programs/check/inserter.ts';
import { ProgressBar } from '../../../src/programs/cli/cluster/measure/progress-bar.ts';
import { fakeRedis } from '../../engines/cluster/fakes.ts';
import { until } from '../../helpers/leto.ts';
import { atEnd } from '../../helpers/resources.ts';
import { programInProcess } from './in-process.ts';

function start(t: TestContext, line: string) {
  const run = programInProcess(t).start(...line.split(' '));
  atEnd(t, run.interrupt);
}

test('`stress` inserts --entries entries through --clients clients, in batches of --batch', async (t) => {
  const { mock } = t.mock.method(Inserter.prototype, 'insert');
  start(t, 'stress --entries 45 --clients 2 --batch 10');
  await until(
    () => mock.callCount() > 0 && mock.calls.flatMap((call) => call.arguments[0]).length >= 45,
  );
  assert.deepEqual(
    mock.calls.map((call) => call.arguments[0].length),
    [10, 10, 10, 10, 5],
  );
  assert.equal(new Set(mock.calls.map((call) => call.this)).size, 2);
});

test('`bench` keeps up a load for --seconds before it turns to the other server', async (t) => {
  const timesMs: number[] = [];
  t.mock.method(ProgressBar.prototype, 'show', () => void timesMs.push(performance.now()));
  const { port } = await fakeRedis(t, (line) => {
    if (line.startsWith('SET')) timesMs.push(performance.now());
    return 'OK';
  });
  start(t, `bench --seconds 2 --against :${port}`);
  await until(() => timesMs.length > 1);
  const [beganMs = 0, turnedMs = 0] = timesMs;
  assert.ok(turnedMs - beganMs >= 2000, `${turnedMs - beganMs} ms`);
});

test('`bench` measures each load --rounds times', async (t) => {
  // The first load has one client, and so one connection in each round.
  const cells = benchCells as BenchCell[];
  const others = cells.splice(1);
  atEnd(t, () => cells.push(...others));
  const { port } = await fakeRedis(t, () => 'OK');
  const { mock } = t.mock.method(ClientConnection, 'open');
  const connectionsByStep = new Map<string, number>();
  t.mock.method(ProgressBar.prototype, 'show', ({ step }: { step: string }) => {
    connectionsByStep.set(
      step,
      mock.calls.filter((call) => call.arguments[0].port === port).length,
    );
  });
  start(t, `bench --seconds 0.1 --rounds 2 --against :${port}`);
  await until(() => connectionsByStep.has('killing leaders'));
  const [, before = 0, after = 0] = connectionsByStep.values();
  assert.equal(after - before, 2);
});
