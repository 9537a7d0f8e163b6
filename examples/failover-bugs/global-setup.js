import { startCluster } from 'leto-cluster';

export default async function () {
  const cluster = await startCluster({ name: 'shared' });
  process.env.REDIS_URL = cluster.primaryUrl;
  return () => cluster.close();
}
