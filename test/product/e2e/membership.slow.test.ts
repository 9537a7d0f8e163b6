/** Membership changes under write load, through the library, and forced ones through the subcommands. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Status, TransportKind } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { until } from '../../helpers/leto.ts';
import { leaderIn, missingOn, WriteLoad } from '../../helpers/load.ts';
import { Program } from '../../helpers/program.ts';
import { steadyTiming } from '../../helpers/timing.ts';

/** Resolves when all members have applied the same index. */
async function untilSame(cluster: LocalCluster): Promise<void> {
  await cluster.waitUntil(
    ({ nodes }) => new Set(nodes.map(({ report }) => report?.lastApplied)).size === 1,
    60_000,
    'all nodes to be at the same index',
  );
}

for (const transport of ['message-port', 'tcp'] as TransportKind[]) {
  test(`${transport}: growing from 1 to 5 nodes and shrinking to 3 under load loses no acknowledged write (Raft dissertation 4.1)`, async () => {
    await using cluster = await LocalCluster.start({
      ...steadyTiming,
      port: 0,
      transport,
      nodes: 1,
    });
    await cluster.waitForReady();
    const load = new WriteLoad(leaderIn(cluster), 4);
    const change = async (action: () => Promise<unknown>) => {
      await load.acknowledged(50);
      await action();
      await load.acknowledged(50);
    };
    for (const id of ['n2', 'n3', 'n4', 'n5']) {
      await change(() => cluster.add());
      const node = cluster.status().nodes.find((member) => member.id === id);
      assert.equal(node?.state, 'running');
    }
    await change(() => cluster.snapshot('all'));
    await change(() => cluster.transfer('n4'));
    const removed: string[] = [];
    const remove = async (id: string) => removed.push(...(await cluster.remove(id)).nodes);
    await change(async () => remove(await leaderAfter(cluster, null)));
    await change(() => remove(removed.includes('n1') ? 'n2' : 'n1'));
    const tally = await load.stop();
    assert.deepEqual(
      cluster.status().nodes.map(({ id }) => id),
      ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => !removed.includes(id)),
    );
    await untilSame(cluster);
    for (const { port } of cluster.addresses()) assert.deepEqual(await missingOn(port, tally), []);
  });
}

test("a removed node can be added again, and catches up from the leader's snapshot", async () => {
  // By default the leader keeps 4 MiB of log behind a snapshot, and would send entries instead.
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0, logTail: false });
  await cluster.waitForReady();
  const load = new WriteLoad(leaderIn(cluster), 4);
  await load.acknowledged(200);
  if (cluster.status().leader === 'n3') await cluster.transfer('n1');
  await cluster.remove('n3');
  await load.acknowledged(50);
  await cluster.snapshot('all');
  let hasInstalled = false;
  cluster.onEvent(({ event, node }) => {
    if (event === 'snapshotInstalled' && node === 'n3') hasInstalled = true;
  });
  await cluster.add();
  await load.acknowledged(50);
  const tally = await load.stop();
  await cluster.waitUntil(() => hasInstalled, 60_000, 'n3 to install a snapshot');
  await untilSame(cluster);
  const n3 = cluster.status().nodes.find(({ id }) => id === 'n3');
  assert.ok(n3?.voter);
  for (const { port } of cluster.addresses()) assert.deepEqual(await missingOn(port, tally), []);
});

test('with --force, `add --learner`, `promote` and `remove` change the members although the leader reaches nobody', async (t) => {
  const program = Program.create(t);
  // The long timeout keeps the isolated leader in office.
  await program.run('up', '-d', '-n', '2', '-p', '0', '--election-timeout', '50-60s');
  const status = async () => JSON.parse((await program.run('status', '--json')).stdout) as Status;
  const lastIndex = async () =>
    Math.max(...(await status()).nodes.map(({ lastLogIndex }) => lastLogIndex));
  for (const line of ['add --learner', 'promote n3', 'remove n3']) {
    const before = await lastIndex();
    await program.run('isolate', 'leader');
    const changed = program.run(...line.split(' '), '--force');
    await until(async () => (await lastIndex()) > before);
    await program.run('heal');
    const { code, stderr } = await changed;
    assert.equal(code, 0, `${line}: ${stderr}`);
  }
});
