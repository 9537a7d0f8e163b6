import assert from 'node:assert/strict';
import { rmdirSync } from 'node:fs';
import { test } from 'node:test';
import { Piscina } from 'piscina';
import { leaderOf } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/local-cluster.ts';
import type { NodeTask } from '../../../src/node/runtime/worker.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { waitTimeoutMs, writeToLeader } from './fault-cluster.ts';

const threads = {
  node: new URL('./fixture-worker.ts', import.meta.url),
  disk: new URL('../../../src/node/storage/disk-worker.ts', import.meta.url),
  resourceLimits: { maxOldGenerationSizeMb: 64 },
};

async function startWithFault(name: string): Promise<LocalCluster> {
  return LocalCluster.start({ ...steadyTiming, name, ...(await clusterPorts()) }, threads);
}

function n2(cluster: LocalCluster) {
  const node = cluster.view().nodes[1];
  assert.ok(node);
  return node;
}

async function assertOthersServe(cluster: LocalCluster): Promise<void> {
  const others = (id: string | undefined) => id === 'n1' || id === 'n3';
  await cluster.waitUntil((view) => others(leaderOf(view)?.id), waitTimeoutMs, 'a leader');
  await writeToLeader(cluster, 'a', 'b');
}

const crashes = [
  { name: 'throws', reason: /TypeError: planted/ },
  { name: 'rejects', reason: /TypeError: planted/ },
  { name: 'runs-out-of-memory', reason: /memory/ },
];

for (const { name, reason } of crashes) {
  test(`a node whose thread crashes (${name}) is reported as dead with the error, and the other nodes keep serving`, async () => {
    await using cluster = await startWithFault(name);
    const crash = () => cluster.view().events.find(({ event }) => event === 'crashed');
    await cluster.waitUntil(() => crash() !== undefined, waitTimeoutMs, 'the crash');
    const crashed = crash();
    assert.equal(n2(cluster).state, 'dead');
    assert.match(n2(cluster).error ?? '', reason);
    assert.equal(crashed?.node, 'n2');
    assert.match(crashed?.text ?? '', reason);
    await assertOthersServe(cluster);
  });
}

test("a crashed node's error is reported even if the main thread was blocked during the crash", async (t) => {
  const { run } = Piscina.prototype;
  t.mock.method(
    Piscina.prototype,
    'run',
    function (this: Piscina, task: NodeTask | boolean, options: object) {
      const result = run.call(this, task, options);
      // Block the main thread, so that it learns of the node thread's exit before it reads that thread's messages.
      if (typeof task === 'object' && task.settings.id === 'n2')
        Atomics.wait(task.pauseCell, 0, 0, 2000);
      return result;
    },
  );
  await using cluster = await startWithFault('throws');
  await cluster.waitUntil(() => n2(cluster).state === 'dead', waitTimeoutMs, 'the crash');
  assert.match(n2(cluster).error ?? '', /TypeError: planted/);
});

test('pause() stays pending while its target node is stuck in a loop, and rejects once that node is killed', async () => {
  await using cluster = await startWithFault('spins-for-ever');
  const spins = () => cluster.view().events.some(({ text }) => text === 'n2 warns: spins');
  await cluster.waitUntil(spins, waitTimeoutMs, 'n2 to spin');
  const pause = assert.rejects(cluster.pause('n2'), { code: 'LETO_NODE_STATE', message: /died/ });
  await assertOthersServe(cluster);
  assert.equal(n2(cluster).state, 'running');
  await cluster.kill('n2');
  await pause;
  await assert.rejects(cluster.resume('n2'), { code: 'LETO_NODE_STATE', message: /not paused/ });
});

test('a node that is stuck in a loop can be killed and restarted', async () => {
  await using cluster = await startWithFault('spins-for-ever');
  await assertOthersServe(cluster);
  for (let round = 0; round < 3; round += 1) {
    await cluster.kill('n2');
    assert.equal(n2(cluster).state, 'dead');
    assert.equal(n2(cluster).error, null);
    await cluster.restart('n2');
  }
  await cluster.close({ force: true });
});

test('restart() rejects with the cause when no worker thread can start, and succeeds once one can', async (t) => {
  await using cluster = await startWithFault('no-thread');
  const before = process.cwd();
  const folder = temporaryFolder(t);
  atEnd(t, () => process.chdir(before));
  process.chdir(folder);
  // Node cannot start a worker thread when the working directory has been deleted.
  rmdirSync(folder);
  await cluster.kill('n2');
  await assert.rejects(cluster.restart('n2'), { message: /uv_cwd/ });
  assert.equal(n2(cluster).state, 'dead');
  assert.match(n2(cluster).error ?? '', /uv_cwd/);
  process.chdir(before);
  await cluster.restart('n2');
  assert.equal(n2(cluster).state, 'running');
});
