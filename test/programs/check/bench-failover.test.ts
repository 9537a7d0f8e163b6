import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { measureFailover } from '../../../src/programs/check/bench-failover.ts';
import type { ClusterUnderTest } from '../../../src/programs/check/cluster-under-test.ts';
import { Inserter } from '../../../src/programs/check/inserter.ts';
import { fakeRedis } from '../../engines/cluster/fakes.ts';

test('a failover that is interrupted while its clients retry leaves no unhandled rejection', async (t) => {
  const { port } = await fakeRedis(t, () => 'OK');
  const interruption = new AbortController();
  const killed = once(interruption.signal, 'abort');
  let firstWrites = 4;
  t.mock.method(Inserter.prototype, 'insert', async () => {
    if (firstWrites-- > 0) return;
    await killed;
    interruption.signal.throwIfAborted();
  });
  const nodes = ['n1', 'n2'].map((id) => ({ id, respPort: port }));
  const actions: string[] = [];
  const cluster = {
    status: async () => ({ ready: true, leader: 'n1', nodes }),
    dispatch: async ({ type }: { type: string }) => {
      actions.push(type);
      interruption.abort();
    },
  } as unknown as ClusterUnderTest;
  await assert.rejects(measureFailover(cluster, interruption.signal));
  assert.deepEqual(actions, ['kill', 'restart']);
});
