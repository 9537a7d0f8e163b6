/** The relay behind the primary port, in front of fake nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type NodeId, type NodeView, planCluster } from '../../../src/core/control/index.ts';
import { Board } from '../../../src/engines/cluster/index.ts';
import { Relay } from '../../../src/engines/cluster/primary/relay.ts';
import type { Threads } from '../../../src/engines/cluster/threads/threads.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { eventually, fakeRedis, n1, n2, replyOf, reporting, stub } from './fakes.ts';

test('the primary port moves its clients to each new leader, and refuses them only while all nodes are dead', async (t) => {
  const [first, second] = [await fakeRedis(t, () => 1), await fakeRedis(t, () => 2)];
  const nodes = [
    { ...reporting('n1', {}), respPort: first.port },
    nodeView('n2', { respPort: second.port }),
  ];
  const board = new Board({ ...clusterView(), nodes });
  const relay = new URL('../../../dist/app/relay/relay.cjs', import.meta.url);
  const primary = endWithTest(t, new Relay(stub<Threads>({ relay })));
  const port = await reservePorts(1);
  await primary.open(board, planCluster({ primaryPort: port }));
  const dial = () => endWithTest(t, ClientConnection.open({ host: '127.0.0.1', port }, 60_000));
  const change = (id: NodeId, fields: Partial<NodeView>) => {
    board.change(id, fields);
    return primary.settle(board);
  };
  const old = await dial();
  assert.deepEqual(await old.ask(['who']), replyOf(1));
  await change(n2, { report: reporting('n1', { term: 3 }).report });
  await eventually(() => !old.isOpen);
  assert.deepEqual(await (await dial()).ask(['who']), replyOf(2));
  for (const id of [n1, n2]) await change(id, { state: 'dead' });
  await assert.rejects(dial(), { code: 'ECONNREFUSED' });
  await change(n2, { state: 'paused' });
  const waiting = (await dial()).ask(['who']);
  await change(n2, { state: 'running' });
  assert.deepEqual(await waiting, replyOf(2));
});
