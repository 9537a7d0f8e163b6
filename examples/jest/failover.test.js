const { Redis } = require('ioredis');
const { startCluster } = require('leto-cluster');

let cluster;
let app;
beforeAll(async () => {
  cluster = await startCluster();
  // The application's own client, configured as in production.
  app = new Redis(cluster.primaryUrl).on('error', () => {});
});
afterAll(() => {
  app.disconnect();
  return cluster.close();
});

test('a write survives the death of the leader', async () => {
  await app.set('greeting', 'hello');

  const old = await cluster.leader();
  await old.kill();
  await cluster.waitForLeader({ not: old });

  expect(await app.get('greeting')).toBe('hello');
});
