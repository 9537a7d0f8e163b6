import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

async function readyCluster(t: TestContext): Promise<LocalCluster> {
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) }),
  );
  await cluster.waitForReady();
  return cluster;
}

test('undo reverts link, disk and node faults in reverse order', async (t) => {
  const cluster = await readyCluster(t);
  const undo = () => cluster.dispatch({ type: 'undo' });
  const stateOf = (id: string) => cluster.view().nodes.find((node) => node.id === id)?.state;
  await cluster.link('n1', 'n2', { drop: 0.1 });
  const lossy = cluster.view().links;
  await cluster.partition(['n1'], ['n2', 'n3']);
  await cluster.disk('n2', { type: 'slow', delayMs: 5 });
  await cluster.disk('n2', { type: 'lying' });
  await cluster.pause('n3');
  await cluster.kill('n2');

  assert.deepEqual(await undo(), ['n2']);
  assert.equal(stateOf('n2'), 'running');
  assert.equal(cluster.view().lastAct?.verb, 'undo kill n2');
  assert.deepEqual(await undo(), ['n3']);
  assert.equal(stateOf('n3'), 'running');
  await undo();
  const slow = { node: 'n2', type: 'slow', delayMs: 5 };
  assert.deepEqual(cluster.status().faults.disks, [slow]);
  await undo();
  assert.deepEqual(cluster.status().faults.disks, []);
  await undo();
  assert.deepEqual(cluster.view().links, lossy);
  await undo();
  assert.deepEqual(cluster.view().links, []);
  await assert.rejects(undo(), { code: 'LETO_NODE_STATE', message: /no fault left to undo/ });
});

test('undo skips a kill whose node has already been restarted, and reverts the preceding action instead', async (t) => {
  const cluster = await readyCluster(t);
  await cluster.cut('n1', 'n2');
  const { links } = cluster.view();
  await cluster.heal();
  await cluster.kill('n3');
  await cluster.restart('n3');
  await cluster.dispatch({ type: 'undo' });
  assert.deepEqual(cluster.view().links, links);
});

test('a request to force a split vote in the next election is cleared by undo, or once the leader is killed', async (t) => {
  const cluster = await readyCluster(t);

  await cluster.align();
  assert.equal(cluster.status().faults.alignArmed, true);
  await cluster.dispatch({ type: 'undo' });
  assert.equal(cluster.status().faults.alignArmed, false);
  await cluster.align();
  await cluster.kill('leader');
  assert.equal(cluster.status().faults.alignArmed, false);
});
