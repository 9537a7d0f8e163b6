const { startCluster } = require('leto-cluster');

module.exports = async () => {
  globalThis.cluster = await startCluster({ name: 'shared' });
  process.env.REDIS_URL = globalThis.cluster.primaryUrl;
};
