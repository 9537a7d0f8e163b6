/** Tests that a message published on one node of a real cluster is delivered on the others. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

for (const transport of ['message-port', 'tcp'] as const) {
  test(`a published message reaches subscribers on every node that is not cut off from the publisher's node (${transport})`, async (t) => {
    const cluster = await endWithTest(
      t,
      LocalCluster.start({ ...steadyTiming, port: 0, transport }),
    );
    await cluster.waitForReady();
    const [publisher, ...listeners] = cluster
      .addresses()
      .map(({ host, port }) => endWithTest(t, new Redis(port, host)));
    assert.ok(publisher);
    const heard = listeners.map(() => new Set<string>());
    for (const [at, listener] of listeners.entries()) {
      listener.on('message', (channel, message) => heard[at]?.add(`${channel}: ${message}`));
      await listener.subscribe('news');
    }
    /** Publishes repeatedly, because messages are lost while the nodes are still connecting. */
    const publish = (message: string, isHeard: () => boolean) =>
      until(async () => {
        await publisher.publish('news', message);
        return isHeard();
      });
    const isHeardByAll = (message: string) => heard.every((own) => own.has(`news: ${message}`));
    await publish('first', () => isHeardByAll('first'));
    await cluster.cut('n1', 'n2');
    await publish('lost for n2', () => heard[1]?.has('news: lost for n2') === true);
    await cluster.heal();
    await publish('for all', () => isHeardByAll('for all'));
    assert.deepEqual([...(heard[0] ?? [])], ['news: first', 'news: for all']);
  });
}
