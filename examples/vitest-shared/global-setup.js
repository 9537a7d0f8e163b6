import { startCluster } from 'leto-cluster';

export default async function () {
  const cluster = await startCluster({
    name: 'shared',
    primaryPort: 0,
    follower: 'readonly',
    electionTimeoutMs: [1000, 2000],
    failover: 'fast',
  });
  process.env.REDIS_URL = cluster.primaryUrl;
  return () => cluster.close();
}
