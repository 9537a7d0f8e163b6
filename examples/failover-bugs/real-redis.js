import { spawnSync } from 'node:child_process';
import { startCluster } from 'leto-cluster';
import { onTestFinished } from 'vitest';

export const hasRedis = ['redis-server', 'valkey-server'].some(
  (name) => !spawnSync(name, ['-v']).error,
);

/** Starts real Redis servers for one test, and points `REDIS_URL` at them. */
export async function startRedis() {
  const cluster = await startCluster({ engine: 'sentinel' });
  onTestFinished(() => cluster.close());
  process.env.REDIS_URL = cluster.primaryUrl;
  return cluster;
}
