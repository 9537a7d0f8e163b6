/** What `up` says when a cluster does not come up as it should. The cluster and the background process are fakes. */

import assert from 'node:assert/strict';
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { closeSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { LetoError } from '../../../src/core/base/index.ts';
import {
  type ClusterOptions,
  type ClusterView,
  toStatus,
} from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { eventually, fakeCluster, replaceBuiltIn } from '../../engines/cluster/fakes.ts';
import { programInProcess } from './in-process.ts';

async function complaintOfUp(t: TestContext, view: ClusterView, ...flags: string[]) {
  const { cluster } = fakeCluster(view);
  const { mock } = t.mock.method(LocalCluster, 'start', async () => cluster);
  const { output, interrupt } = programInProcess(t).start('up', '--wait-timeout', '5ms', ...flags);
  await eventually(() => output.stderr).finally(interrupt);
  mock.restore();
  assert.equal(cluster.isClosed, true);
  return output.stderr;
}

test('`up` names the flag to change if no leader is elected in time', async (t) => {
  const leaderless = clusterView(nodeView('n1'));
  assert.match(
    await complaintOfUp(t, leaderless),
    /after 0\.005 s .*; allow more --wait-timeout\n$/,
  );
  assert.match(await complaintOfUp(t, leaderless, '--speed', '0'), /with a higher --speed\n$/);
});

test('`up` explains how to replace a node that cannot start, but only if the others have a leader', async (t) => {
  const without = (id: string) => clusterView(nodeView(id, { state: 'dead', error: 'damaged' }));
  assert.match(
    await complaintOfUp(t, without('n2')),
    /n2 is dead, and the other .* remove n2, delete \S+n2, and run .* add\n$/,
  );
  assert.equal(await complaintOfUp(t, without('n1')), 'leto-cluster: n1 is dead: damaged\n');
});

test('`up -d` prints what its background process reports, and exits with a code that fits', async (t) => {
  const program = programInProcess(t);
  const ready = {
    type: 'ready',
    status: toStatus(clusterView(), 0),
    failure: null,
    warning: null,
    pageLines: [],
  };
  let message: object | null = ready;
  replaceBuiltIn(
    t,
    childProcess,
    'spawn',
    (_: string, args: string[], { stdio }: { stdio: [string, number] }) => {
      assert.deepEqual(args.slice(-2), ['up', '-d']);
      closeSync(stdio[1]);
      const child = Object.assign(new EventEmitter(), { disconnect() {}, unref() {} });
      setImmediate(() => message && child.emit('message', message));
      setImmediate(() => child.emit('exit'));
      return child;
    },
  );
  assert.deepEqual(await program.json('up', '-d'), ready.status);
  message = { ...ready, warning: 'careful', failure: 'n2 is dead' };
  await program.fails(4, /careful\n.*n2 is dead\n$/, 'up', '-d');
  message = { type: 'failed', message: 'no such thing', exitCode: 3 };
  await program.fails(3, /no such thing/, 'up', '-d');
  message = null;
  await program.fails(1, /ended before it was ready; see .*up\.log/, 'up', '-d');
});

test('`bench`, `stress` and `check` start a cluster that flushes, on free ports and as their flags say', async (t) => {
  const program = programInProcess(t);
  const { mock } = t.mock.method(LocalCluster, 'start', async (_: ClusterOptions) => {
    throw new LetoError('LETO_PORT_TAKEN', 'no luck');
  });
  const own = {
    bench: [[], {}],
    stress: [['--data-dir', program.home], { dataDir: program.home }],
    check: [['--reads', 'lease'], { reads: 'lease' }],
  } as const;
  for (const [name, [flags, options]] of Object.entries(own)) {
    await program.fails(1, /no luck/, name, '-n', '5', '--transport', 'tcp', ...flags);
    assert.deepEqual(mock.calls.at(-1)?.arguments[0], {
      name,
      nodes: 5,
      transport: 'tcp',
      port: 0,
      flush: true,
      ...options,
    });
  }
});

test('`up` does not replace an option of 0 by its default', async (t) => {
  const { cluster } = fakeCluster(clusterView(nodeView('n1')));
  const { mock } = t.mock.method(LocalCluster, 'start', async (_: ClusterOptions) => cluster);
  const flags = '--transport tcp --port 0 --raft-port 0 --http-port 0 --speed 0 --wait-timeout 0';
  const { output, interrupt } = programInProcess(t).start('up', ...flags.split(' '));
  await eventually(() => output.stderr).finally(interrupt);
  assert.match(output.stderr, /after 0 s /);
  const { port, raftPort, httpPort, speed } = mock.calls[0]?.arguments[0] ?? {};
  assert.deepEqual([port, raftPort, httpPort, speed], [0, 0, 0, 0]);
});
