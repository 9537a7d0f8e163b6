const { startCluster } = require('leto-cluster');

module.exports = async () => {
  globalThis.cluster = await startCluster({
    name: 'shared',
    primaryPort: 0,
    follower: 'readonly',
    electionTimeoutMs: [1000, 2000],
    failover: 'fast',
  });
  process.env.REDIS_URL = globalThis.cluster.primaryUrl;
};
