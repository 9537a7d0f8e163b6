/** Tests what a stopping node leaves to its peers and to its thread. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import {
  ClusterCounters,
  ClusterRows,
  type FromNode,
  Ledger,
} from '../../../src/core/control/index.ts';
import { runNode } from '../../../src/node/runtime/worker.ts';
import { RespServer } from '../../../src/node/server/resp-server.ts';
import { n1, n2 } from '../../core/raft/node.ts';
import { cutLink } from '../../engines/cluster/fakes.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { settings } from '../server/test-node.ts';
import { ManualClock } from './manual-clock.ts';
import { openDisk, startPair } from './wired-nodes.ts';

test('a node does not notice that a peer has stopped while a fault cuts the link to it', async (t) => {
  const { leader, follower } = await startPair(t);
  await leader.client.check(['set a 1', '+OK']);
  leader.node.handle({ type: 'linkFaults', number: 1, links: [cutLink(n1, n2)] });
  await follower.node.stop();
  await until(() => leader.lines.includes('n1 lost its connection to n2'));
  await leader.client.check(['info replication', /connected_slaves:1/]);
});

test('a node in a pool thread obeys no order after its stop, and leaves no crash handler to the next node', async (t) => {
  const { port1, port2: control } = endWithTest(t, new MessageChannel());
  const posted: string[] = [];
  port1.on('message', ({ type }: FromNode) => posted.push(type));
  port1.postMessage({ type: 'linkFaults', number: 1, links: [] });
  port1.postMessage({ type: 'stop', handsOver: false, keepsData: false });
  port1.postMessage({ type: 'linkFaults', number: 2, links: [] });
  const { close } = RespServer.prototype;
  // The order arrives while the node is still stopping.
  t.mock.method(RespServer.prototype, 'close', async function (this: RespServer) {
    await setImmediate();
    await close.call(this);
  });
  const closed = once(port1, 'close');
  const handlers = process.listeners('uncaughtException');
  await runNode({
    settings,
    control,
    disk: openDisk(t)(),
    pauseCell: new Int32Array(1),
    countersMemory: new ClusterCounters().memory,
    rowsMemory: new ClusterRows().memory,
    clockMemory: new ManualClock().memory,
    ledgerMemory: new Ledger().memory,
  });
  await closed;
  assert.equal(posted.filter((type) => type === 'linkFaultsObeyed').length, 1);
  assert.deepEqual(process.listeners('uncaughtException'), handlers);
});
