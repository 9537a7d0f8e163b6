const { startCluster } = require('leto-cluster');

module.exports = async () => {
  globalThis.cluster = await startCluster({ name: 'shared', preset: 'managed-redis' });
  process.env.REDIS_URL = globalThis.cluster.primaryUrl;
};
