const { startCluster } = require('leto-cluster');

const preset = 'managed-redis';

module.exports = async ({ maxWorkers }) => {
  const names = Array.from({ length: maxWorkers }, (_, at) => `worker-${at + 1}`);
  globalThis.clusters = await Promise.all(names.map((name) => startCluster({ name, preset })));
  process.env.REDIS_URLS = globalThis.clusters.map(({ primaryUrl }) => primaryUrl).join(' ');
};
