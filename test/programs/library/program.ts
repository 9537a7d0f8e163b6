/**
 * A program that starts a cluster and ends in the way that its argument selects. The tests in this
 * folder run it.
 */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { startCluster, type ViewChange } from '../../../src/programs/library/index.ts';

const [, , end] = process.argv;
const isKill = (change: ViewChange) => change.type === 'event' && change.event.event === 'killed';

if (end === 'fails') {
  test('a test that fails before it closes its cluster', async () => {
    await startCluster({ nodes: 1 });
    throw new Error('as planned');
  });
} else if (end === 'loses a reply') {
  const dataDir = `${process.env.LETO_CLUSTER_HOME}-data`;
  const cluster = await startCluster({ name: 'kept', nodes: 1, primaryPort: 0, dataDir });
  const lost = cluster.loseNextReply({ key: 'count' });
  const seed = `require('node:net').connect(${cluster.status().primaryPort}, '127.0.0.1').resume().write('INCR count\\n')`;
  spawnSync(process.execPath, ['-e', seed]);
  process.stdout.write(String(await lost), () => process.exit());
} else {
  const cluster = await startCluster({ nodes: 1 });
  if (end === 'closes') await cluster.close();
  if (end === 'reconnects') {
    await cluster.kill('n1');
    setTimeout(() => cluster.restart('n1'), 200).unref();
    await cluster.client({ lazyConnect: true }).connect();
    const client = cluster.client();
    client.once('connect', () => client.stream.destroy());
    process.stdout.write(await client.set('a', 'b'));
  }
  if (end === 'misses its fault') cluster.loseNextReply({ command: 'incr' });
  if (end === 'listens') {
    const stop = cluster.watch((change) => {
      if (!isKill(change)) return;
      process.stdout.write('killed');
      stop();
    });
    setTimeout(() => cluster.kill('n1'), 200).unref();
  }
  if (end === 'closes while it listens') {
    cluster.watch(() => {});
    await cluster.close();
    cluster.onLines('n1', () => {});
  }
  if (end === 'has a listener that throws') {
    process.on('uncaughtException', ({ message }) => process.stdout.write(message));
    cluster.watch((change) => assert.ok(!isKill(change), 'as planned'));
    await cluster.kill('n1');
    await cluster.restart('n1');
    await cluster.close();
  }
  if (end === 'waits') {
    process.stdout.write('ready');
    await once(process.stdin, 'data');
    process.exit(3);
  }
}
