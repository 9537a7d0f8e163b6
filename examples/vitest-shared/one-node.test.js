import { startCluster } from 'leto-cluster';
import { afterAll, expect, test } from 'vitest';

const cluster = await startCluster({ nodes: 1 });
afterAll(() => cluster.close());

test('a counter counts', async () => {
  expect(await cluster.client().incr('visits')).toBe(1);
});
