import { Redis } from 'ioredis';
import { connectCluster } from 'leto-cluster';
import { afterAll, beforeEach } from 'vitest';

export const cluster = await connectCluster({ name: `worker-${process.env.VITEST_POOL_ID}` });
process.env.REDIS_URL = cluster.primaryUrl;
beforeEach(() => cluster.reset());
afterAll(() => cluster.close());

// This stands for your application's client.
export const redis = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: 3 });
redis.on('error', () => {});
afterAll(() => redis.disconnect());
