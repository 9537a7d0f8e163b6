const { startCluster } = require('leto-cluster');

module.exports = async () => {
  globalThis.cluster = await startCluster({ name: 'shared', primaryPort: 0, follower: 'readonly' });
  process.env.REDIS_URL = globalThis.cluster.primaryUrl;
};
