import { startCluster } from 'leto-cluster';

const options = {
  primaryPort: 0,
  follower: 'readonly',
  electionTimeoutMs: [1000, 2000],
  failover: 'fast',
};

export default async function ({ config }) {
  const names = Array.from({ length: config.maxWorkers }, (_, at) => `worker-${at + 1}`);
  const clusters = await Promise.all(names.map((name) => startCluster({ name, ...options })));
  return () => Promise.all(clusters.map((cluster) => cluster.close()));
}
