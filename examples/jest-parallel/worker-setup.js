const { connectCluster } = require('leto-cluster');

const worker = Number(process.env.JEST_WORKER_ID);
process.env.REDIS_URL = process.env.REDIS_URLS.split(' ')[worker - 1];
beforeAll(async () => {
  globalThis.cluster = await connectCluster({ name: `worker-${worker}` });
});
beforeEach(() => cluster.reset(), 60_000);
afterAll(() => cluster.close());
