import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import type { Message } from '../../../src/core/raft/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { LeaderSearch } from '../../../src/node/server/forward/leader-search.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { stopTime } from '../runtime/stopped-time.ts';
import { startCluster, startElected, type TestCluster } from './test-cluster.ts';
import type { TestNodeOptions } from './test-node.ts';

function proxying(t: TestContext, settings: TestNodeOptions['settings'] = {}) {
  return startElected(t, { settings: { follower: 'proxy', ...settings } });
}

/** Advances the leader's time, so that the followers learn the commit index. */
function beat(cluster: TestCluster): NodeJS.Timeout {
  return setInterval(() => cluster.nodes[0].clock.advance(50), 10);
}

test('a follower forwards writes to the leader, in RESP2 and RESP3', async (t) => {
  const { nodes } = await proxying(t);
  const client = await nodes[1].connect(t);
  assert.equal(await client.ask('set a 1'), '+OK');
  assert.equal(await client.ask('incr a'), 2);
  assert.equal(await client.ask('del a b'), 1);
  await client.ask('hello 3');
  client.send('set a b xx');
  assert.equal(await client.take(3), '_\r\n');
  assert.equal(await client.ask('incrby a x'), '-ERR value is not an integer or out of range');
});

test('forwarded replies keep RESP3 types such as doubles, sets and maps', async (t) => {
  const { nodes } = await proxying(t);
  const client = await nodes[1].connect(t);
  await client.ask('hello 3');
  const replies = [
    ['zadd z incr 1.5 a', ',1.5\r\n'],
    ['zpopmin z 1', '*1\r\n*2\r\n$1\r\na\r\n,1.5\r\n'],
    ['sadd s a', ':1\r\n'],
    ['spop s 1', '~1\r\n$1\r\na\r\n'],
    ['xgroup create x g 0 mkstream', '+OK\r\n'],
    ['xadd x 1-1 a b', '$3\r\n1-1\r\n'],
    [
      'xreadgroup group g c streams x >',
      '%1\r\n$1\r\nx\r\n*1\r\n*2\r\n$3\r\n1-1\r\n*2\r\n$1\r\na\r\n$1\r\nb\r\n',
    ],
  ] as const;
  for (const [line, reply] of replies) {
    client.send(line);
    assert.equal(await client.take(reply.length), reply, line);
  }
  await client.ask('hello 2');
  client.send('blpop nothing 0.01');
  assert.equal(await client.take(5), '*-1\r\n');
});

test('GET, SET, GET pipelined through a follower return the old value, OK and the new value', async (t) => {
  const cluster = await proxying(t);
  const [leader, follower] = cluster.nodes;
  const beats = beat(cluster);
  t.after(() => clearInterval(beats));
  await (await leader.connect(t)).ask('set a 0');
  const client = await follower.connect(t);
  for (let round = 1; round <= 30; round += 1) {
    client.send('get a', `set a ${round}`, 'get a');
    assert.deepEqual(await client.values(3), [String(round - 1), '+OK', String(round)]);
  }
});

test('a read on a follower sees an earlier forwarded write from the same connection, even if that write is slow', async (t) => {
  const cluster = await proxying(t);
  const [leader, follower] = cluster.nodes;
  await (await leader.connect(t)).ask('set a old');
  const client = await follower.connect(t);
  // Stall the leader's disk. This delays the write, but not the ReadIndex request that the follower sends for the read.
  leader.isDiskWorking = false;
  cluster.shouldDrop = isAcknowledgement;
  client.send('set a new', 'get a');
  await leader.until(() => leader.replica.raftState.log.lastIndex === 3);
  cluster.shouldDrop = () => false;
  leader.resumeDisk();
  const beats = beat(cluster);
  t.after(() => clearInterval(beats));
  assert.deepEqual(await client.values(2), ['+OK', 'new']);
});

function isAcknowledgement(message: Message): boolean {
  return message.type === 'AppendEntriesReply' && message.matchIndex > 2;
}

test('a pipeline of writes, reads and PINGs on a follower is answered in order', async (t) => {
  const cluster = await proxying(t);
  const client = await cluster.nodes[1].connect(t);
  const beats = beat(cluster);
  t.after(() => clearInterval(beats));
  // A follower sends at most 256 writes of one client at a time.
  const count = 300;
  client.write(
    (encodeRequest(['incr', 'n']) + encodeRequest(['get', 'n']) + encodeRequest(['ping'])).repeat(
      count,
    ),
  );
  for (let n = 1; n <= count; n += 1) {
    assert.deepEqual(await client.values(3), [n, String(n), '+PONG']);
  }
});

test('a follower keeps the order of a pipeline that spans several event loop turns', async (t) => {
  const { nodes } = await proxying(t);
  const client = await nodes[1].connect(t);
  // Make each event loop turn end after one request. The node checks its time budget after any request with many
  // arguments, and this mocked clock advances 5 ms on every check.
  let nowMs = performance.now();
  mock.method(performance, 'now', () => (nowMs += 5));
  t.after(() => mock.restoreAll());
  const words = ['rpush', 'l', ...Array<string>(33).fill('x')];
  const count = 40;
  client.write(Array.from({ length: count }, (_, n) => encodeRequest([...words, `${n}`])).join(''));
  const lengths = Array.from({ length: count }, (_, n) => 34 * (n + 1));
  assert.deepEqual(await client.values(count), lengths);
});

test('a follower with a password forwards the commands of authenticated clients', async (t) => {
  const { nodes } = await proxying(t, { password: 'sesame' });
  const client = await nodes[1].connect(t);
  assert.equal(await client.ask('set a b'), '-NOAUTH Authentication required.');
  await client.ask('auth sesame');
  assert.equal(await client.ask('set a b'), '+OK');
});

test('a follower with no leader holds a write and forwards it once a leader is elected', async (t) => {
  const cluster = await startCluster(t, { settings: { follower: 'proxy' } });
  const [leader, follower] = cluster.nodes;
  const client = await follower.connect(t);
  client.send('set a b', 'ping');
  const other = await follower.connect(t);
  await other.ask('ping');
  assert.equal(client.received, '');
  await leader.lead();
  assert.deepEqual(await client.values(2), ['+OK', '+PONG']);
});

test('a write forwarded to an isolated leader fails with UNCERTAIN', async (t) => {
  const pass = stopTime(t);
  const cluster = await proxying(t);
  const [leader, follower] = cluster.nodes;
  const client = await follower.connect(t);
  cluster.isolate(n1);
  client.send('set a b');
  await leader.until(() => leader.replica.raftState.log.lastIndex === 2);
  leader.clock.advance(1000);
  // The follower tries again on new connections, for 5 s.
  await leader.until(() => leader.service.counters.connectionsReceived > 2);
  assert.equal(client.received, '');
  pass(5000);
  assert.match(await client.line(), /^-UNCERTAIN/);
});

test('a follower cut off from Raft traffic still forwards writes to the client port of the leader', async (t) => {
  const cluster = await proxying(t);
  cluster.isolate(n2);
  const client = await cluster.nodes[1].connect(t);
  assert.equal(await client.ask('set a b'), '+OK');
});

test('a follower closes its forwarding connection to the leader when the client disconnects', async (t) => {
  const { nodes } = await proxying(t);
  const [leader, follower] = nodes;
  const client = await follower.connect(t);
  await client.ask('set a b');
  assert.equal(leader.service.connections.size, 1);
  // Admin commands have a connection of their own.
  await client.ask('leave n9');
  assert.equal(leader.service.connections.size, 2);
  client.socket.destroy();
  await leader.until(() => leader.service.connections.size === 0);
});

test('clients that disconnect right after sending writes do not leak forwarding connections', async (t) => {
  const { nodes } = await proxying(t);
  const [leader, follower] = nodes;
  for (let count = 0; count < 50; count += 1) {
    const client = await follower.connect(t);
    client.send('incr n', 'incr n', 'get n');
    client.socket.resetAndDestroy();
  }
  await follower.until(() => follower.service.connections.size === 0);
  const last = await follower.connect(t);
  await last.ask('incr n');
  await leader.until(() => leader.service.connections.size === 1);
});

test('closing the server closes its connections to the leader', async (t) => {
  const { nodes } = await proxying(t);
  const client = await nodes[1].connect(t);
  await client.ask('set a b');
  await nodes[1].stop();
  await nodes[0].until(() => nodes[0].service.connections.size === 0);
});

test('a follower returns "max number of clients reached" for a write if the leader accepts no more connections', async (t) => {
  const { nodes } = await proxying(t);
  const [leader, follower] = nodes;
  leader.service.connectionsMax = 0;
  const client = await follower.connect(t);
  assert.equal(await client.ask('set a b'), '-ERR max number of clients reached');
  leader.service.connectionsMax = 10;
  assert.equal(await client.ask('set a b'), '+OK');
});

test('unread forwarded replies count against the client memory limit of the follower', async (t) => {
  const { nodes } = await proxying(t);
  const [leader, follower] = nodes;
  const bytes = 1024 * 1024;
  await (await leader.connect(t)).ask(`set a ${'x'.repeat(bytes)}`);
  const client = await follower.connect(t);
  client.socket.pause();
  client.write(encodeRequest(['set', 'a', 'b', 'nx', 'get']).repeat(20));
  const { clientMemory } = follower.service;
  await follower.until(() => clientMemory.bytes >= 15 * bytes);
  clientMemory.replace(0, 1024 * bytes);
  assert.ok(clientMemory.bytes < 1025 * bytes, 'the client is closed');
});

test('a leader whose write times out reports UNCERTAIN, and does not forward the write to itself', async (t) => {
  const cluster = await startElected(t, {
    settings: { follower: 'proxy' },
    raft: { checkQuorum: false },
  });
  const [leader] = cluster.nodes;
  const client = await leader.connect(t);
  cluster.isolate(n1);
  client.send('set a b');
  await leader.until(() => leader.replica.raftState.log.lastIndex === 2);
  leader.clock.advance(5000);
  assert.match(await client.line(), /^-UNCERTAIN no quorum answered in time/);
});

test('a removed node tries each voter in turn to find the leader, and gives up after 5 s', async (t) => {
  const pass = stopTime(t);
  const [removed, second, third] = (await startCluster(t)).nodes;
  const search = new LeaderSearch(removed.service);
  assert.equal(search.address(), null);
  removed.driver.stop();
  Object.defineProperty(removed.replica.raftState, 'configuration', {
    value: { voters: [n2, n3], learners: [] },
  });
  const ports = [second, second, third].map(({ port }) => {
    search.missed({ host: '127.0.0.1', port });
    return search.address()?.port;
  });
  assert.deepEqual(ports, [third.port, third.port, second.port]);
  pass(4999);
  assert.notEqual(search.address(), null);
  pass(1);
  assert.equal(search.address(), null);
});

test('a node that stops allows 3 s for a write that it has forwarded or may have to forward', async (t) => {
  for (const at of [0, 1] as const) {
    const { nodes } = await proxying(t);
    const [leader] = nodes;
    const { server } = nodes[at];
    const client = await nodes[at].connect(t);
    for (const node of nodes) node.isDiskWorking = false;
    client.send('incr n');
    await leader.until(() => leader.replica.raftState.log.lastIndex === 2);
    const waits = t.mock.method(server, 'untilClientsLeave').mock;
    server.stopListening();
    const finished = server.finishRequests();
    for (const node of nodes) node.resumeDisk();
    assert.equal(await client.closed(), ':1\r\n');
    await finished;
    assert.deepEqual(waits.calls[0]?.arguments, [3000]);
  }
});

test('the leader and a follower each reuse one session for writes that come one at a time', async (t) => {
  const [leader, follower] = (await proxying(t)).nodes;
  for (const node of [leader, follower])
    await (await node.connect(t)).check(['incr n', 1], ['incr n', 2], ['del n', 1]);
  assert.equal(leader.replica.machine.sessions.size, 2);
});
