/**
 * These tests come from release 7d4de23, and check that programs written for it work with the current package. Read
 * library-helpers.ts before changing them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leaderOf, linesKeptMax, type Telemetry } from '../../../src/core/control/index.js';
import { steadyTiming } from '../../helpers/timing.js';
import {
  type Cluster,
  leaderAfter,
  othersThan,
  startCluster,
  waitTimeoutMs,
  withClient,
  write,
} from './library-helpers.js';

async function startReady(nodes = 3): Promise<Cluster> {
  const cluster = await startCluster({ ...steadyTiming, nodes, port: 0 });
  await cluster.waitForReady(waitTimeoutMs);
  return cluster;
}

test('watch() reports message traffic until it is stopped, including that of a restarted node', async () => {
  await using cluster = await startReady();
  assert.deepEqual([cluster.view().notes, cluster.view().rates], [[], []]);
  const seen: Telemetry['type'][] = [];
  const stop = cluster.watch(({ type }) => seen.push(type));
  const leader = await leaderAfter(cluster, null);
  const [other = ''] = othersThan(cluster, leader);
  const hasTraffic = (id: string) => cluster.view().rates.some(({ from }) => from === id);
  await cluster.waitUntil(() => hasTraffic(leader) && hasTraffic(other), waitTimeoutMs, 'traffic');
  const { notes } = cluster.view();
  assert.ok(notes.some(({ from, type }) => from === leader && type === 'AppendEntries'));
  assert.ok(notes.every(({ isLost }) => !isLost));
  await cluster.kill(other);
  assert.ok(!hasTraffic(other), 'a dead node sends nothing');
  await cluster.restart(other);
  await cluster.waitUntil(() => hasTraffic(other), waitTimeoutMs, 'traffic after the restart');
  assert.ok(seen.includes('traffic') && seen.includes('node') && seen.includes('event'));
  stop();
  stop();
  assert.deepEqual(cluster.view().rates, []);
  const before = seen.length;
  await write(cluster, await leaderAfter(cluster, null), 'key', 'value');
  assert.equal(seen.length, before);
});

test('watch() reports messages on a cut link as lost', async () => {
  await using cluster = await startReady();
  const leader = await leaderAfter(cluster, null);
  const [other = ''] = othersThan(cluster, leader);
  const stop = cluster.watch(() => {});
  await cluster.cut(leader, other, { oneWay: true });
  const isLost = () =>
    cluster.view().notes.some((note) => note.isLost && note.from === leader && note.to === other);
  await cluster.waitUntil(isLost, waitTimeoutMs, 'a lost message');
  stop();
});

test('with two watchers, traffic reporting continues until the last one stops', async () => {
  await using cluster = await startReady(1);
  const [first, second] = [cluster.watch(() => {}), cluster.watch(() => {})];
  first();
  await cluster.add({ learner: true });
  const hasTraffic = () => cluster.view().rates.length > 0;
  await cluster.waitUntil(hasTraffic, waitTimeoutMs, 'traffic');
  second();
  assert.ok(!hasTraffic());
});

test('while watched, nodes report their fsync latency and followers their election timer', async () => {
  await using cluster = await startReady();
  const stop = cluster.watch(() => {});
  const shows = () =>
    cluster.view().nodes.every(({ id, report }) => {
      const isLeader = id === leaderOf(cluster.view())?.id;
      return report?.syncMsP99 && (report.electionTimer === null) === isLeader;
    });
  await cluster.waitUntil(shows, waitTimeoutMs, 'election timers');
  stop();
});

test("ask() returns a node's local log and keys, even when the node is isolated", async () => {
  await using cluster = await startReady();
  const leader = await leaderAfter(cluster, null);
  await write(cluster, leader, 'city', 'Bern');
  const [other = ''] = othersThan(cluster, leader);
  await cluster.isolate(other);
  await write(cluster, leader, 'city', 'Basel');
  const last = async (node: string) => {
    const { entries } = await cluster.ask({ type: 'log', node, from: null, to: null });
    return entries.at(-1)?.command;
  };
  assert.equal(await last(leader), 'SET city Basel');
  assert.notEqual(await last(other), 'SET city Basel');
  const keys = await cluster.ask({ type: 'keys', node: leader, prefix: 'c', max: 5 });
  assert.deepEqual(keys, { pairs: [{ key: 'city', value: 'Basel' }], count: 1 });
});

test('ask() rejects for an unknown, paused or dead node, a bad range, or a closed cluster', async () => {
  await using cluster = await startReady();
  const log = (node: string, from: number | null = null) =>
    cluster.ask({ type: 'log', node, from, to: 1 });
  await assert.rejects(log('n9'), { code: 'LETO_NO_SUCH_NODE' });
  await assert.rejects(log('n1', 2), { code: 'LETO_BAD_OPTION' });
  await cluster.pause('n2');
  await assert.rejects(log('n2'), { code: 'LETO_NODE_STATE', message: /n2 is paused; resume it/ });
  await cluster.kill('n2');
  await assert.rejects(log('n2'), { code: 'LETO_NODE_STATE', message: /n2 is dead; restart it/ });
  await cluster.close();
  await assert.rejects(log('n1'), { code: 'LETO_CLUSTER_GONE' });
});

test("a node's text log records its starts, client connections and faults, and is kept when the node is killed", async () => {
  await using cluster = await startReady();
  const heard: string[] = [];
  const stop = cluster.onLines('n2', (lines) => heard.push(...lines));
  await withClient(cluster, 'n2', (client) => client.ping());
  const said = () => heard.some((line) => /n2's client \d+ disconnected/.test(line));
  await cluster.disk('n2', { type: 'slow', delayMs: 1 });
  while (!said()) await new Promise((resolve) => setTimeout(resolve, 2));
  await cluster.kill('n2');
  stop();
  await cluster.restart('n2');
  const { lines } = await cluster.ask({ type: 'lines', node: 'n2' });
  const texts = lines.map((line) => {
    assert.match(line, /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z /);
    return line.slice(line.indexOf(' ') + 1);
  });
  const expected = ['n2 started', "n2's client 1 connected from", "n2's disk", 'n2 was killed'];
  for (const text of expected) {
    assert.ok(
      texts.some((line) => line.startsWith(text)),
      `${text}:\n${texts.join('\n')}`,
    );
  }
  assert.equal(texts.filter((text) => text === 'n2 restarted').length, 1);
  assert.ok(!heard.some((line) => line.includes('restarted')));
  assert.ok(lines.length <= linesKeptMax);
  assert.throws(() => cluster.onLines('n9', () => {}), { code: 'LETO_NO_SUCH_NODE' });
});
