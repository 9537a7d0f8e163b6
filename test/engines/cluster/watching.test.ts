/** What is collected for those who watch a cluster or wait for it. The nodes are fakes. */

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { NodeId } from '../../../src/core/control/index.ts';
import { Board, type LocalCluster } from '../../../src/engines/cluster/index.ts';
import { ControlFeed } from '../../../src/engines/cluster/socket/control-feed.ts';
import type { NodeHandle } from '../../../src/engines/cluster/threads/node-handle.ts';
import { EntryHistories } from '../../../src/engines/cluster/watch/entry-histories.ts';
import { NodeLines } from '../../../src/engines/cluster/watch/node-lines.ts';
import { RunRecording } from '../../../src/engines/cluster/watch/run-recording.ts';
import { StorePoll } from '../../../src/engines/cluster/watch/store-poll.ts';
import { Watchers } from '../../../src/engines/cluster/watch/watchers.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { shortPause } from '../../helpers/load.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { fakeCluster, n1, n2, n3, reporting, stub } from './fakes.ts';

test('nodes report as much as the most demanding watcher needs, and nothing once all have left', () => {
  const board = new Board(clusterView());
  const levels: string[] = [];
  const node = stub<NodeHandle>({
    id: n1,
    post: ({ level }: { level: string }) => levels.push(level),
  });
  const watchers = new Watchers(board, new Map([[n1, node]]));
  const traffic = { notes: [], sent: [{ to: n2, count: 1 }], overMs: 1000 };
  const [calm, eager, alsoEager] = [
    watchers.add(() => {}, 'changes'),
    watchers.add(() => {}),
    watchers.add(() => {}),
  ];
  eager();
  eager();
  board.record(n2, { type: 'paused' });
  watchers.handleTraffic(n1, traffic);
  assert.deepEqual([levels.splice(0), board.view.rates.length], [['changes', 'heartbeats'], 1]);
  alsoEager();
  board.record(n2, { type: 'resumed' });
  calm();
  watchers.sendTo(node);
  watchers.handleTraffic(n1, traffic);
  assert.deepEqual([levels, board.view.rates], [['changes', 'changes', 'none'], []]);
});

test('the keys of running nodes are polled while anybody watches, but only counted above 1000', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const board = new Board(
    clusterView(
      reporting('n1', { keys: 1000 }),
      reporting('n2', { keys: 1001 }),
      nodeView('n3', { state: 'paused' }),
    ),
  );
  const asked: unknown[] = [];
  const poll = new StorePoll(board, async (...question) => ({
    pairs: [],
    count: asked.push(question),
  }));
  const [first, second] = [poll.watch(() => {}), poll.watch(() => {})];
  for (const leave of [first, first, second]) {
    leave();
    t.mock.timers.tick(600);
    await nextTurn();
  }
  assert.deepEqual(asked, [
    [n1, 8],
    [n1, 8],
  ]);
  assert.deepEqual(
    board.view.nodes.map(({ store }) => store?.count),
    [2, 1001, undefined],
  );
});

test('the latest 1000 log lines of a node are kept until it is removed', () => {
  const lines = new NodeLines();
  const all = Array.from({ length: 1001 }, (_, at) => `${at}`);
  lines.add(n1, all.slice(0, 5));
  lines.add(n1, all.slice(5));
  assert.deepEqual(lines.of(n1), all.slice(1));
  lines.forget(n1);
  assert.deepEqual(lines.of(n1), []);
});

test('of each truncation of a log, the histories of the first ten entries are published', async () => {
  const board = new Board(clusterView());
  const histories = new EntryHistories(board, new Map());
  const ledger = { droppedCount: 11, droppedIndex: (at: number) => at + 1 };
  const node = stub<NodeHandle>({ ledger });
  await histories.publishDropped(node);
  ledger.droppedCount = 13;
  await histories.publishDropped(node);
  assert.deepEqual(
    board.view.dropped.map(({ index }) => index),
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 13],
  );
});

test('a cluster has one recording at a time, which ends at its stop and never replaces a file', async (t) => {
  const file = join(temporaryFolder(t), 'run');
  const board = new Board(clusterView());
  const recording = endWithTest(t, new RunRecording(board, board.onTelemetry));
  const change = (isOn: boolean) => recording.change({ type: 'record', isOn, file });
  await assert.rejects(change(false), /nothing is being recorded/);
  await Promise.all([change(true), assert.rejects(change(true), /stop that first/)]);
  assert.equal(board.view.faults.recording?.file, file);
  board.record(n1, { type: 'killed' });
  await change(false);
  board.record(n1, { type: 'restarted' });
  assert.equal(board.view.faults.recording, null);
  await assert.rejects(change(true), /already exists/);
  assert.match(
    readFileSync(file, 'utf8'),
    /recordingStarted.*killed.*recordingStopped(?!.*restarted)/s,
  );
  await recording.create(`${file}2`);
  await recording.close();
  assert.equal(existsSync(`${file}2`), false);
});

test('a cluster is ready once all nodes have what was committed before the wait, whatever follows', async () => {
  const { cluster, board } = fakeCluster(
    clusterView(reporting('n1', { lastLogIndex: 12 }), reporting('n3', { lastApplied: 8 })),
  );
  await assert.rejects(cluster.waitForReady(1), /to be ready: n3 is at index 8 of 9$/);
  const ready = cluster.waitForReady(Number.POSITIVE_INFINITY);
  await shortPause();
  board.change(n1, reporting('n1', { commitIndex: 20 }));
  board.change(n3, reporting('n3', {}));
  await ready;
  const waiting = cluster.waitForReady();
  await cluster.close();
  await assert.rejects(waiting, { code: 'LETO_CLUSTER_GONE' });
});

test('a polled cluster is not ready until each node has answered again', async () => {
  const refresh = (id: NodeId) => new Promise((resolve) => id !== n2 && resolve(null));
  await assert.rejects(
    fakeCluster(clusterView(), { refresh }).cluster.waitForReady(1),
    /ready: n2 does not answer$/,
  );
});

test('a client of the control socket that stops watching gets the resulting change only once', () => {
  const listeners = new Set<(change: string) => void>();
  const watch = (listener: (change: string) => void) => {
    listeners.add(listener);
    return () => {
      for (const each of listeners) each('nobody watches');
      listeners.delete(listener);
    };
  };
  const sent: string[] = [];
  const sendNotification = async (_: string, changes: string[]) => sent.push(...changes);
  const feed = new ControlFeed({ sendNotification } as never, new PassThrough() as never);
  const cluster = stub<LocalCluster>({ watch, view: clusterView });
  for (const isWatching of [true, false]) feed.follow(cluster, { isWatching, linesOf: [] });
  feed.flushChanges();
  assert.deepEqual(sent, ['nobody watches']);
});

test('a client of the control socket is dropped when more than 10,000 events wait for it', async () => {
  let emit = () => {};
  const onEvent = (listener: () => void) => {
    emit = listener;
    return () => {};
  };
  const socket = new PassThrough();
  const feed = new ControlFeed({ sendNotification: async () => {} } as never, socket as never);
  feed.streamEvents(stub<LocalCluster>({ onEvent }));
  emit();
  await nextTurn();
  for (let count = 0; count < 10_000; count += 1) emit();
  assert.equal(socket.destroyed, false);
  emit();
  assert.equal(socket.destroyed, true);
});
