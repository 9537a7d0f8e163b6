/** What `cluster.client()` sends after an error or a lost connection. The leader is a fake. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type TestContext, test } from 'node:test';
import type { RedisOptions } from 'ioredis';
import { ReplyLoss } from '../../../src/engines/cluster/index.ts';
import { Cluster } from '../../../src/programs/library/cluster.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { eventually, fakeCluster, fakeRedis, n1, reporting } from '../../engines/cluster/fakes.ts';
import { endWithTest } from '../../helpers/resources.ts';

/** Precedes the first command on each connection, so that no write can overtake a refused one. */
const keepOrder = 'raft follower error forwarder';

async function fakeLeader(t: TestContext, answer = (_line: string): unknown => 'OK') {
  const { port, asked } = await fakeRedis(t, answer);
  const nodes = [{ ...reporting('n1', { voters: [n1] }), respPort: port }];
  const { cluster: inner, board } = fakeCluster({ ...clusterView(), nodes });
  const cluster = new Cluster(
    inner,
    { ...inner.clientSettings, follower: 'error' },
    new ReplyLoss(),
  );
  const noHandshake = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;
  const connect = (options: RedisOptions = {}) =>
    endWithTest(t, cluster.client({ ...noHandshake, ...options }));
  return { asked, board, connect };
}

test('a command is resent exactly once if reconnectOnError asks for it, whether or not a follower refused it', async (t) => {
  for (const text of ['not leader', 'TRYAGAIN']) {
    const replies = [new Error(text), 1];
    const { asked, connect } = await fakeLeader(t, (line) =>
      line === 'incr a' ? replies.shift() : 'OK',
    );
    const client = connect({ reconnectOnError: () => 2 });
    assert.equal(await client.incr('a'), 1);
    await client.ping();
    assert.deepEqual(asked, [keepOrder, 'incr a', keepOrder, 'incr a', 'ping'], text);
  }
});

test('the commands after a refused one are resent in order, and only their second answers count', async (t) => {
  const replies = [new Error('not leader'), new Error('ERR first'), 1, new Error('ERR second')];
  const { asked, connect } = await fakeLeader(t, (line) =>
    line === keepOrder ? 'OK' : replies.shift(),
  );
  const client = connect();
  const results = await client.pipeline().incr('a').incr('b').exec();
  assert.deepEqual(
    results?.map(([error, value]) => error?.message ?? value),
    [1, 'ERR second'],
  );
  assert.deepEqual(asked.slice(3), [keepOrder, 'incr a', 'incr b']);
});

test('a command that waits for a leader keeps the database that was selected for it', async (t) => {
  let database = '0';
  const { board, connect } = await fakeLeader(t, (line) => {
    if (line.startsWith('select')) database = line.slice(-1);
    return line === 'get database' ? database : 'OK';
  });
  const client = connect();
  await client.select(3);
  board.change(n1, { state: 'dead' });
  client.stream.destroy();
  await eventually(() => client.status === 'connecting');
  database = '0';
  const waiting = Promise.all([client.get('database'), client.select(4)]);
  board.change(n1, { state: 'running' });
  assert.deepEqual([...(await waiting), await client.get('database')], ['3', 'OK', '4']);
});

test('without a leader, a command fails once its client runs out of retries or disconnects, or the cluster closes', async (t) => {
  const { asked, board, connect } = await fakeLeader(t);
  board.change(n1, { state: 'dead' });
  const [leaving, patient] = [connect(), connect()];
  await assert.rejects(
    connect({ connectTimeout: 1, maxRetriesPerRequest: 1 }).ping(),
    /max retries/,
  );
  const [left, waiting] = [leaving.ping(), patient.ping()];
  leaving.disconnect();
  await assert.rejects(left, /Connection is closed/);
  assert.equal(patient.status, 'connecting');
  board.close();
  await assert.rejects(waiting, /Connection is closed/);
  assert.deepEqual(asked, []);
});

test("a client does not reconnect before its user's retryStrategy allows it, nor after disconnect()", async (t) => {
  const { connect } = await fakeLeader(t);
  const [slow, leaving] = [connect({ retryStrategy: () => 3_600_000 }), connect()];
  await Promise.all([slow.ping(), leaving.ping()]);
  slow.stream.destroy();
  leaving.disconnect();
  await Promise.all([once(slow, 'reconnecting'), once(leaving, 'end')]);
  assert.deepEqual([slow.status, leaving.status], ['reconnecting', 'end']);
});

test('a subscriber subscribes again before another client publishes', async (t) => {
  const { asked, connect } = await fakeLeader(t, (line) =>
    line === 'subscribe news' ? ['subscribe', 'news', 1] : 'OK',
  );
  const subscriber = connect();
  await subscriber.subscribe('news');
  // The client goes on without a subscriber that takes a second, as it might on a busy machine.
  const realSetTimeout = setTimeout;
  t.mock.method(globalThis, 'setTimeout', (run: () => void, ms: number) =>
    realSetTimeout(run, ms === 1000 ? 60_000 : ms),
  );
  subscriber.stream.destroy();
  await connect().publish('news', 'first');
  assert.deepEqual(
    asked.filter((line) => line.includes('news')),
    ['subscribe news', 'subscribe news', 'publish news first'],
  );
});

test("a client's connection outlasts other events, and ends when the whole cluster has stopped", async (t) => {
  const { board, connect } = await fakeLeader(t);
  const client = connect();
  await client.ping();
  board.record(n1, exampleEvent('resumed'));
  assert.equal(client.stream.destroyed, false);
  board.close();
  board.record(null, exampleEvent('stopped'));
  await once(client, 'end');
});
