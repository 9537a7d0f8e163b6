const { startCluster } = require('leto-cluster');

module.exports = async ({ maxWorkers }) => {
  const names = Array.from({ length: maxWorkers }, (_, at) => `worker-${at + 1}`);
  globalThis.clusters = await Promise.all(names.map((name) => startCluster({ name })));
  process.env.REDIS_URLS = globalThis.clusters.map(({ primaryUrl }) => primaryUrl).join(' ');
};
