/** What `cluster.client()` sends after an error or a lost connection. The leader is a fake. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type TestContext, test } from 'node:test';
import type { RedisOptions } from 'ioredis';
import { Board } from '../../../src/engines/cluster/index.ts';
import { FollowingClients } from '../../../src/programs/library/following-client.ts';
import { clientSessionsMax } from '../../../src/programs/library/write-sessions.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { eventually, fakeRedis, n1, reporting } from '../../engines/cluster/fakes.ts';
import { endWithTest } from '../../helpers/resources.ts';

/** Precedes the first command on each connection, so that no write can overtake a refused one. */
const keepOrder = 'raft follower error forwarder';

/** `asked` lists the commands without the session tags, which `answerTag` answers. */
async function fakeLeader(
  t: TestContext,
  answer = (_line: string): unknown => 'OK',
  answerTag = (_line: string): unknown => 'OK',
) {
  const asked: string[] = [];
  const { port, asked: all } = await fakeRedis(t, (line) => {
    if (line.startsWith('raft session')) return answerTag(line);
    asked.push(line);
    return answer(line);
  });
  const nodes = [{ ...reporting('n1', { voters: [n1] }), respPort: port }];
  const board = new Board({ ...clusterView(), nodes });
  const clients = new FollowingClients(board, 'error', port);
  const noHandshake = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;
  const connect = (options: RedisOptions = {}) =>
    endWithTest(t, clients.create({ ...noHandshake, ...options }));
  return { asked, all, board, connect };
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
  const replies = [new Error('not leader'), new Error('not leader'), 1, new Error('ERR second')];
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

test('a PUBLISH that has run after a refused write is not resent', async (t) => {
  const replies = [new Error('not leader'), 3, 1];
  const { asked, connect } = await fakeLeader(t, (line) =>
    line === keepOrder ? 'OK' : replies.shift(),
  );
  const client = connect();
  assert.deepEqual(await Promise.all([client.incr('a'), client.publish('news', 'x')]), [1, 3]);
  assert.deepEqual(asked, [keepOrder, 'incr a', 'publish news x', keepOrder, 'incr a']);
});

test('reconnectOnError cannot resend a write that is uncertain, or a part of a transaction', async (t) => {
  const errors: Record<string, string> = {
    'incr a': 'UNCERTAIN x',
    'incr b': 'OOM',
    exec: 'EXECABORT',
  };
  const { asked, connect } = await fakeLeader(t, (line) =>
    errors[line] ? new Error(errors[line]) : 'OK',
  );
  const client = connect({ reconnectOnError: () => 2 });
  await assert.rejects(client.incr('a'), /UNCERTAIN x/);
  await assert.rejects(client.multi().incr('b').exec(), /EXECABORT/);
  assert.deepEqual(asked, [keepOrder, 'incr a', 'multi', 'incr b', 'exec']);
});

test('a client uses one session for writes in turn, and a limited number for a long pipeline', async (t) => {
  const { all, connect } = await fakeLeader(t);
  const client = connect();
  const tags = () =>
    all.filter((line) => line.startsWith('raft session')).map((line) => line.split(' '));
  await client.set('a', Buffer.from('b'));
  await client.get('a');
  await client.set('a', 'c');
  const id = tags()[0]?.[2];
  assert.deepEqual(all.slice(1), [
    ...[`raft session ${id} 1`, 'set a b', 'get a'],
    ...[`raft session ${id} 2`, 'set a c'],
  ]);
  await client.pipeline(Array.from({ length: 100 }, () => ['incr', 'a'])).exec();
  assert.equal(tags().length, 2 + clientSessionsMax);
  assert.equal(new Set(tags().map((words) => words[2])).size, clientSessionsMax);
});

test('a write whose session the cluster no longer knows is resent in a new one', async (t) => {
  const replies = [1, new Error('ERR the session is unknown, and may have expired'), 2];
  const { all, connect } = await fakeLeader(t, (line) =>
    line === keepOrder ? 'OK' : replies.shift(),
  );
  const client = connect();
  assert.deepEqual([await client.incr('a'), await client.incr('a')], [1, 2]);
  const [first, second, third] = all.filter((line) => line.startsWith('raft session'));
  assert.deepEqual([first?.at(-1), second?.at(-1), third?.at(-1)], ['1', '2', '1']);
  assert.notEqual(third, first);
});

test('a user who may not use RAFT SESSION is refused it only once', async (t) => {
  let refusals = 0;
  let isRefused = false;
  const { connect } = await fakeLeader(
    t,
    () => {
      const reply = isRefused ? new Error('ERR RAFT SESSION was refused') : 'OK';
      isRefused = false;
      return reply;
    },
    () => {
      [refusals, isRefused] = [refusals + 1, true];
      return new Error('NOPERM');
    },
  );
  const client = connect({ reconnectOnError: () => 2 });
  for (const value of [1, 2, 3]) assert.equal(await client.set('a', value), 'OK');
  assert.equal(refusals, 1);
});

test('nothing is written to the connection of a leader that has died, even if it leads again', async (t) => {
  const { asked, board, connect } = await fakeLeader(t);
  const client = connect();
  await client.ping();
  board.change(n1, { state: 'dead' });
  board.change(n1, { state: 'running' });
  await client.pipeline().get('a').publish('news', 'x').exec();
  assert.deepEqual(asked, [keepOrder, 'ping', keepOrder, 'get a', 'publish news x']);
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
