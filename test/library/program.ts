/** A program that starts a cluster and ends as its argument says. endings.slow.test.ts runs it. */

import { once } from 'node:events';
import { test } from 'node:test';
import { startCluster } from '../../src/library/index.js';

const [, , end] = process.argv;

if (end === 'fails') {
  test('a test that fails before it closes its cluster', async () => {
    await startCluster({ nodes: 1 });
    throw new Error('as planned');
  });
} else {
  const cluster = await startCluster({ nodes: 1 });
  if (end === 'closes') await cluster.close();
  if (end === 'reconnects') {
    const client = cluster.client();
    client.once('connect', () => client.stream.destroy());
    process.stdout.write(await client.set('a', 'b'));
  }
  if (end === 'waits') {
    process.stdout.write('ready');
    await once(process.stdin, 'data');
    process.exit(3);
  }
}
