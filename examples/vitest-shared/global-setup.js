import { startCluster } from 'leto-cluster';

export default async function () {
  const cluster = await startCluster({ name: 'shared', primaryPort: 0, follower: 'readonly' });
  process.env.REDIS_URL = cluster.primaryUrl;
  return () => cluster.close();
}
