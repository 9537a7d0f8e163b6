import { startCluster } from 'leto-cluster';

export default async function ({ config }) {
  const names = Array.from({ length: config.maxWorkers }, (_, at) => `worker-${at + 1}`);
  const clusters = await Promise.all(names.map((name) => startCluster({ name })));
  return () => Promise.all(clusters.map((cluster) => cluster.close()));
}
