/** How the library starts, shares and ends a cluster, and when it keeps the process alive. The engine is a fake. */

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { LetoError } from '../../../src/core/base/index.ts';
import { passwordOverrideWarning } from '../../../src/core/control/index.ts';
import {
  ConnectedCluster,
  ControlServer,
  knownClusterNames,
  LocalCluster,
} from '../../../src/engines/cluster/index.ts';
import { connectCluster, startCluster } from '../../../src/programs/library/index.ts';
import { awaitBeforeExit, subscribe } from '../../../src/programs/library/open-clusters.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { fakeCluster, n1, setVariable } from '../../engines/cluster/fakes.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { catchWarnings } from './warnings.ts';

/** Returns the cluster that the next `startCluster` will get. */
function nextCluster(t: TestContext, view = clusterView()): LocalCluster {
  const { cluster } = fakeCluster(view);
  t.mock.method(LocalCluster, 'start', async () => cluster, { times: 1 });
  return cluster;
}

/** Counts the timers that keep the process alive. */
function countTimers(): number {
  return process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
}

test('a start waits for 30 s or five election timeouts, whichever is longer, and not at all at speed 0', async (t) => {
  for (const [speed, expected] of [
    [1, [30_000]],
    [0.1, [100_000]],
    [0, []],
  ] as const) {
    const { mock } = t.mock.method(nextCluster(t), 'waitUntil');
    await endWithTest(t, startCluster({ speed }));
    assert.deepEqual(
      mock.calls.map((call) => call.arguments[1]),
      expected,
    );
  }
});

test('a start that fails closes its cluster, and names options instead of flags', async (t) => {
  const inner = nextCluster(t);
  const failure = new LetoError('LETO_TIMED_OUT', 'choose another --data-dir');
  t.mock.method(inner, 'waitUntil', () => Promise.reject(failure));
  await assert.rejects(endWithTest(t, startCluster()), {
    code: failure.code,
    message: 'choose another `dataDir`',
  });
  assert.equal(inner.isClosed, true);
});

test('a start that is aborted before or while it waits closes its cluster, and rejects with the reason', async (t) => {
  for (const isWaiting of [false, true]) {
    const inner = nextCluster(t, isWaiting ? { ...clusterView(), nodes: [] } : clusterView());
    const controller = new AbortController();
    const start = endWithTest(t, startCluster({ signal: controller.signal }));
    if (isWaiting) await setImmediate();
    controller.abort(new Error('enough'));
    if (isWaiting) assert.equal(inner.isClosed, true);
    await assert.rejects(start, /enough/);
    assert.equal(inner.isClosed, true);
  }
});

test('a start warns if an ACL rule overrides the password', async (t) => {
  const warnings = catchWarnings(t);
  const text = passwordOverrideWarning('open');
  nextCluster(t, { ...clusterView(), events: [{ event: 'warned', text } as never] });
  await endWithTest(t, startCluster());
  assert.deepEqual(warnings, [text]);
});

test('a taken name fails the start if this run would find the other cluster, and otherwise warns', async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t, 'h'));
  const warnings = catchWarnings(t);
  const start = (name: string) => {
    nextCluster(t, { ...clusterView(), cluster: name });
    return endWithTest(t, startCluster({ name }));
  };
  const owner = await start('a');
  const second = nextCluster(t, { ...clusterView(), cluster: 'a' });
  await assert.rejects(endWithTest(t, startCluster({ name: 'a' })), {
    code: 'LETO_CLUSTER_RUNNING',
    message: 'a cluster named a is already running in this process; give each its own name',
  });
  assert.equal(second.isClosed, true);
  assert.deepEqual(await knownClusterNames(), ['a']);
  await owner.close();
  const server = await ControlServer.claim('a', () => {});
  atEnd(t, () => server.release(false));
  await start('a');
  t.mock.method(ControlServer.prototype, 'serve', () => Promise.reject(new Error('no space')));
  await start('b');
  await (await ControlServer.claim('b', () => {})).release(false);
  assert.deepEqual(warnings, [
    'programs outside this run will not find this cluster as a: another cluster has that name',
    'programs outside this run will not find this cluster as b: no space',
  ]);
});

test('a name that another process has fails the start if this run cannot have a socket of its own', {
  skip: process.platform === 'win32' && 'the name of a pipe has no such limit',
}, async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t, 'h'));
  const server = await ControlServer.claim('a', () => {});
  atEnd(t, () => server.release(false));
  const long = join(temporaryFolder(t), 'x'.repeat(100));
  mkdirSync(long);
  setVariable(t, 'TMPDIR', long);
  const inner = nextCluster(t, { ...clusterView(), cluster: 'a' });
  await assert.rejects(endWithTest(t, startCluster({ name: 'a' })), {
    code: 'LETO_CLUSTER_RUNNING',
    message: /this run would find that one: .* set TMPDIR to a shorter path$/,
  });
  assert.equal(inner.isClosed, true);
});

test('connectCluster checks its options first, and does not advise starting a cluster that only fails to answer', async (t) => {
  const failure = new LetoError('LETO_CLUSTER_UNREACHABLE', 'it does not answer');
  const { mock } = t.mock.method(ConnectedCluster, 'connect', (_name: string) =>
    Promise.reject(failure),
  );
  for (const options of [{ name: 'a b' }, { name: 7 }, { nodes: 3 }, 'a'])
    await assert.rejects(endWithTest(t, connectCluster(options as never)), {
      code: 'LETO_BAD_OPTION',
    });
  await assert.rejects(endWithTest(t, connectCluster()), failure);
  assert.deepEqual(
    mock.calls.map((call) => call.arguments),
    [['default']],
  );
});

test('before the process exits, pending work gets one last wait, and then a forgotten cluster is closed', async (t) => {
  const others = process.listeners('beforeExit');
  const listeners = () => process.listeners('beforeExit').filter((one) => !others.includes(one));
  const inner = nextCluster(t);
  await endWithTest(t, startCluster());
  const timers = countTimers();
  const work = awaitBeforeExit(Promise.resolve(), 1000);
  listeners()[0]?.(0);
  assert.deepEqual([inner.isClosed, countTimers()], [false, timers + 1]);
  const { mock } = t.mock.method(process.stderr, 'write', () => true, { times: 1 });
  listeners()[0]?.(0);
  assert.match(
    String(mock.calls[0]?.arguments[0]),
    /started at .*lifetime\.test.* was never closed/,
  );
  await work;
  assert.deepEqual([inner.isClosed, listeners()], [true, []]);
});

test('an open cluster raises the limit on listeners of stdout, if there is one, until it is closed', async (t) => {
  const { stdout } = process;
  const before = stdout.getMaxListeners();
  atEnd(t, () => stdout.setMaxListeners(before));
  for (const limit of [10, 0]) {
    stdout.setMaxListeners(limit);
    nextCluster(t);
    const cluster = await endWithTest(t, startCluster());
    assert.equal(stdout.getMaxListeners() > limit, limit !== 0);
    await cluster.close();
    assert.equal(stdout.getMaxListeners(), limit);
  }
});

test('a listener keeps the process alive until it is removed or the whole cluster has stopped', async (t) => {
  const { cluster, board } = fakeCluster();
  const closed = fakeCluster().cluster;
  await closed.close();
  const timers = countTimers();
  const stops = [cluster, cluster, closed].map((each) => subscribe(each, board.onChange, () => {}));
  for (const stop of stops) atEnd(t, stop);
  board.record(n1, exampleEvent('stopped'));
  assert.equal(countTimers(), timers + 2);
  stops[0]?.();
  assert.equal(countTimers(), timers + 1);
  board.record(null, exampleEvent('stopped'));
  assert.equal(countTimers(), timers);
});

test("a listener's error is thrown on the next tick, and not into the cluster", (t) => {
  const { cluster, board } = fakeCluster();
  atEnd(
    t,
    subscribe(cluster, board.onChange, () => assert.fail('as planned')),
  );
  const { mock } = t.mock.method(process, 'nextTick', (_: () => void) => {}, { times: 1 });
  board.change(n1, { state: 'paused' });
  mock.restore();
  assert.throws(() => mock.calls[0]?.arguments[0]?.(), /as planned/);
});
