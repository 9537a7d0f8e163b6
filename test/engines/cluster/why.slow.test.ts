/**
 * Tests the entry histories that `why` returns on a real cluster, after partitions, kills, restarts
 * and snapshots.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EntryHistory } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { shortPause } from '../../helpers/load.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { withClient, write } from './fault-cluster.ts';

const uncertain = /UNCERTAIN/;

/** Resolves with the history once it fulfils the condition. */
async function waitForHistory(
  cluster: LocalCluster,
  index: number,
  holds: (history: EntryHistory) => boolean,
): Promise<EntryHistory> {
  for (;;) {
    const history = await cluster.ask({ type: 'why', index, node: null });
    if (holds(history)) return history;
    await shortPause();
  }
}

const lastIndexOf = (cluster: LocalCluster, id: string) =>
  cluster.status().nodes.find((node) => node.id === id)?.lastLogIndex ?? 0;

/** Writes to a leader that is cut off. Resolves with its id and the index of the entry. */
async function writeToIsolatedLeader(
  cluster: LocalCluster,
): Promise<{ old: string; index: number }> {
  const old = await leaderAfter(cluster, null);
  await cluster.isolate(old);
  await assert.rejects(write(cluster, old, 'k', 'v'), uncertain);
  return { old, index: lastIndexOf(cluster, old) };
}

test('the history of an overwritten log entry shows which node stored it, the reply to its client, and its replacement', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  const { old, index } = await writeToIsolatedLeader(cluster);
  await write(cluster, await leaderAfter(cluster, old), 'k', 'other');
  await cluster.heal();
  const dropped = (history: EntryHistory) =>
    history.entries[0]?.steps.some(({ type }) => type === 'dropped') ?? false;
  const { entries, note } = await waitForHistory(cluster, index, dropped);
  assert.equal(note, null);
  const [lost, kept] = entries;
  assert.equal(lost?.command, 'SET k v');
  assert.match(lost?.client ?? '', /^127\.0\.0\.1:\d+$/);
  assert.deepEqual([lost?.fate, lost?.heldBy], ['dropped', [old]]);
  assert.ok(lost?.steps.some(({ text }) => /UNCERTAIN/.test(text)));
  assert.equal(kept?.fate, 'committed');
  assert.deepEqual(lost?.replacedBy, { term: kept?.term, command: kept?.command });
  assert.ok(!kept?.committedBy.includes(old as never));
});

test('the history of an unreplicated log entry says that the leader died before replying to the client', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  const old = await leaderAfter(cluster, null);
  await cluster.isolate(old);
  await withClient(cluster, old, async (client) => {
    const before = lastIndexOf(cluster, old);
    const answer = client.set('k', 'v').catch((error: Error) => error);
    await cluster.waitUntil(() => lastIndexOf(cluster, old) > before, 30_000, 'the entry');
    await cluster.kill(old);
    await answer;
  });
  const index = lastIndexOf(cluster, old);
  const { entries } = await cluster.ask({ type: 'why', index, node: null });
  const own = entries.find(({ client }) => client !== null);
  assert.equal(own?.command, 'SET k v', 'the entry is known while its only holder is dead');
  assert.ok(own?.steps.some(({ type, text }) => type === 'answered' && / died before /.test(text)));
});

test('the history of a committed log entry is still complete after a snapshot and a restart', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) });
  await cluster.waitForReady();
  const leader = await leaderAfter(cluster, null);
  await write(cluster, leader, 'k', 'v');
  const log = await cluster.ask({ type: 'log', node: leader, from: null, to: null });
  const index = log.entries.find(({ command }) => command === 'SET k v')?.index ?? 0;
  await cluster.snapshot('all');
  await cluster.kill('all');
  await cluster.restart('all');
  const [entry] = (await cluster.ask({ type: 'why', index, node: null })).entries;
  assert.equal(entry?.fate, 'committed');
  const types = new Set(entry?.steps.map(({ type }) => type));
  for (const type of ['appended', 'synced', 'committed', 'applied', 'answered', 'compacted'])
    assert.ok(types.has(type as never), type);
  assert.match(entry?.steps.find(({ type }) => type === 'answered')?.text ?? '', /answered OK/);
});

test('the cluster reports that a client had already received OK for a write that the disk then lost', async () => {
  await using cluster = await LocalCluster.start({
    ...(await clusterPorts()),
    nodes: 1,
    hideValues: true,
  });
  await cluster.waitForReady();
  await cluster.disk('n1', { type: 'lying' });
  await write(cluster, 'n1', 'k', 'secret');
  await cluster.kill('n1');
  await cluster.restart('n1');
  const lost = ({ entries }: EntryHistory) => entries.some(({ fate }) => fate === 'lost');
  await cluster.waitUntil(({ dropped }) => dropped.some(lost), 30_000, 'the lost entry');
  const [entry] = cluster.view().dropped.find(lost)?.entries ?? [];
  assert.equal(entry?.command, 'SET k (hidden)');
  assert.doesNotMatch(JSON.stringify(cluster.view()), /secret/);
  assert.ok(entry?.steps.some(({ text }) => text === 'n1 answered OK'));
  assert.match(entry?.because ?? '', /dissertation 3\.8/);
});

test('a query for the history of a log entry rejects an invalid index or an unknown node', async () => {
  await using cluster = await LocalCluster.start({ port: 0, nodes: 1 });
  await cluster.waitForReady();
  for (const index of [0, -1, 1.5, Number.NaN]) {
    await assert.rejects(cluster.ask({ type: 'why', index, node: null }), {
      code: 'LETO_BAD_OPTION',
    });
  }
  const ask = (node: string) => cluster.ask({ type: 'why', index: 1, node });
  assert.equal((await ask('leader')).entries.length, 1);
  await assert.rejects(ask('n9'), { code: 'LETO_NO_SUCH_NODE' });
  assert.match(
    (await cluster.ask({ type: 'why', index: 99, node: null })).note ?? '',
    /there is no entry 99 yet/,
  );
  await cluster.kill('n1');
  await assert.rejects(ask('leader'), { code: 'LETO_NO_SUCH_NODE' });
});
