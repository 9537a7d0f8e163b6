import { connectCluster } from 'leto-cluster';
import { afterAll, beforeEach } from 'vitest';

export const cluster = await connectCluster({ name: 'shared' });
beforeEach(() => cluster.reset());
afterAll(() => cluster.close());
