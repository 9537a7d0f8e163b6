import { startCluster } from 'leto-cluster';

const preset = 'managed-redis';

export default async function ({ config }) {
  const names = Array.from({ length: config.maxWorkers }, (_, at) => `worker-${at + 1}`);
  const clusters = await Promise.all(names.map((name) => startCluster({ name, preset })));
  return () => Promise.all(clusters.map((cluster) => cluster.close()));
}
