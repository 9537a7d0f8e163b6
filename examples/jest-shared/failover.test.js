const { connectCluster } = require('leto-cluster');

let cluster;
beforeAll(async () => {
  cluster = await connectCluster({ name: 'shared' });
});
beforeEach(() => cluster.reset(), 60_000);
afterAll(() => cluster.close());

test.each([1, 2])('test %i starts with all nodes and no keys', async () => {
  await cluster.kill('leader');
  expect(await cluster.client().incr('visits')).toBe(1);
});
