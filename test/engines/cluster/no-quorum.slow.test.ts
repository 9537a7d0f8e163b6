import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leaderOf } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { steadyTiming } from '../../helpers/timing.ts';

test('without a quorum, remove(), transfer() and add() fail with an error that names the dead nodes, while snapshot() succeeds', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) });
  await cluster.waitForReady();
  const [one, ...others] = cluster.status().nodes.map(({ id }) => id);
  const [two = '', three = ''] = others;
  await Promise.all([cluster.kill(two), cluster.kill(three)]);
  await cluster.waitUntil((view) => leaderOf(view) === null, 60_000, 'no leader');
  const answers: string[] = [];
  const failing = [cluster.remove(two), cluster.transfer(one ?? ''), cluster.add()].map((verb) =>
    verb.then(
      () => answers.push('done'),
      (error: Error) => answers.push(error.message),
    ),
  );
  assert.deepEqual((await cluster.snapshot('all')).nodes, [one], 'only it can take one');
  assert.deepEqual(answers, [], 'the snapshot waits for nobody');
  await Promise.all(failing);
  assert.deepEqual(answers, Array(3).fill('no leader: n2 and n3 are down; restart one'));
  assert.equal(cluster.status().nodes.length, 3, 'nothing was added');
  await cluster.restart('all');
  await cluster.waitForReady();
});
