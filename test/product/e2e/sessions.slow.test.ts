/** RAFT SESSION on a real cluster. */

import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { test } from 'node:test';
import { leaderOf } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { connectTo } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

const waitTimeoutMs = 60_000;
const once = encodeRequest(['RAFT', 'SESSION', 'shop-7', '1']) + encodeRequest(['INCR', 'orders']);

test('with RAFT SESSION, an INCR retried after a lost reply and a failover is applied once (Raft dissertation 6.3)', async (t) => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  const leader = leaderOf(cluster.view());
  assert.ok(leader?.respPort);
  const before = leader.report?.commitIndex ?? 0;
  const socket = endWithTest(t, connect(leader.respPort, '127.0.0.1'));
  socket.write(once, 'latin1');
  await cluster.waitUntil(
    (view) => view.nodes.every(({ report }) => (report?.commitIndex ?? 0) > before),
    waitTimeoutMs,
    'the INCR to be committed everywhere',
  );
  // Reset the connection without reading the reply, so the client cannot know whether its write took effect.
  socket.resetAndDestroy();

  await cluster.kill(leader.id);
  await cluster.waitUntil((view) => leaderOf(view) !== null, waitTimeoutMs, 'the next leader');
  const client = connectTo(t, leaderOf(cluster.view())?.respPort ?? 0);
  await client.connect();
  for (let repeated = 0; repeated < 3; repeated += 1) {
    assert.equal(await client.call('RAFT', 'SESSION', 'shop-7', '1'), 'OK');
    assert.equal(await client.call('INCR', 'orders'), 1);
  }
  assert.equal(await client.call('RAFT', 'SESSION', 'shop-7', '2'), 'OK');
  assert.equal(await client.call('INCR', 'orders'), 2);
  assert.equal(await client.get('orders'), '2');
  client.disconnect();
});
