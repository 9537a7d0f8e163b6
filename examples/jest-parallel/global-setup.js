const { startCluster } = require('leto-cluster');

const options = {
  primaryPort: 0,
  follower: 'readonly',
  electionTimeoutMs: [1000, 2000],
  failover: 'fast',
};

module.exports = async ({ maxWorkers }) => {
  const names = Array.from({ length: maxWorkers }, (_, at) => `worker-${at + 1}`);
  globalThis.clusters = await Promise.all(names.map((name) => startCluster({ name, ...options })));
  process.env.REDIS_URLS = globalThis.clusters.map(({ primaryUrl }) => primaryUrl).join(' ');
};
