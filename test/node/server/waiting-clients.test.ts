/** Tests blocking commands over a client connection, on a single node and on a cluster. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { stopTime, watchTimers } from '../runtime/stopped-time.ts';
import { startElected } from './test-cluster.ts';
import { settings, startLeader, type TestNode } from './test-node.ts';

/** Resolves when exactly `count` clients of the node are blocked. */
function waiting(node: TestNode, count: number): Promise<void> {
  return node.until(() => node.service.waitingClients.size === count);
}

test('BLPOP returns an existing element immediately, and otherwise blocks until one is pushed', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  await other.ask('rpush b 1');
  assert.deepEqual(await client.ask('blpop a b 0'), ['b', '1']);
  client.send('blpop a b 0', 'get c');
  await waiting(node, 1);
  assert.match(String(await other.ask('info clients')), /blocked_clients:1/);
  await other.ask('set c 1');
  await other.ask('rpush a 2 3');
  assert.deepEqual(await client.values(2), [['a', '2'], '1']);
  assert.deepEqual(await other.ask('lrange a 0 -1'), ['3']);
  await waiting(node, 0);
});

test('blocked clients are served in arrival order, one element each', async (t) => {
  const node = await startLeader(t);
  const clients = [];
  for (let at = 0; at < 5; at += 1) {
    const client = await node.connect(t);
    clients.push(client);
    client.send('blpop l 0');
    await waiting(node, at + 1);
  }
  const pusher = await node.connect(t);
  await pusher.ask('rpush l 0');
  await pusher.ask('rpush l 1 2 3');
  pusher.send('lpush l 4');
  const replies = await Promise.all(clients.map((client) => client.value()));
  assert.deepEqual(
    replies,
    ['0', '1', '2', '3', '4'].map((element) => ['l', element]),
  );
});

test('each blocking list, sorted set and stream command is woken by a matching write', async (t) => {
  const node = await startLeader(t);
  const pusher = await node.connect(t);
  await pusher.ask('xgroup create s g $ mkstream');
  const waits: readonly (readonly [wait: string, write: string, reply: unknown])[] = [
    ['brpop l 0', 'rpush l a b', ['l', 'b']],
    ['blmpop 0 2 x y left count 2', 'rpush y a b c', ['y', ['a', 'b']]],
    ['blmove x z left right 0', 'rpush x a', 'a'],
    ['brpoplpush x z 0', 'rpush x b', 'b'],
    ['bzpopmin v 0', 'zadd v 2 b 1 a', ['v', 'a', '1']],
    ['bzpopmax w 0', 'zadd w 2 b 1 a', ['w', 'b', '2']],
    ['bzmpop 0 1 u min', 'zadd u 2 b', ['u', [['b', '2']]]],
    ['xread block 0 streams s $', 'xadd s 1 a 1', [['s', [['1-0', ['a', '1']]]]]],
    ['xreadgroup group g c block 0 streams s >', 'xadd s 2 a 2', [['s', [['1-0', ['a', '1']]]]]],
  ];
  for (const [wait, write, reply] of waits.slice(0, -1)) {
    const client = await node.connect(t);
    client.send(wait);
    await waiting(node, 1);
    await pusher.ask(write);
    assert.deepEqual(await client.value(), reply, wait);
  }
  const [last] = waits.slice(-1);
  assert.ok(last);
  assert.deepEqual(await pusher.ask(last[0]), last[2], 'what came meanwhile is read at once');
});

test('a blocking command returns null on timeout, and is not woken by a key of another type', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  assert.equal(await client.ask('blpop l 0.01'), null);
  assert.equal(await client.ask('xread block 1 streams s $'), null);
  client.send('blpop l 0');
  await waiting(node, 1);
  await other.ask('sadd l a');
  await other.ask('del l');
  await other.ask('rpush l a');
  assert.deepEqual(await client.value(), ['l', 'a']);
  assert.equal(await client.ask('blpop l -1'), '-ERR timeout is negative');
  assert.equal(await client.ask('blpop l x'), '-ERR timeout is not a float or out of range');
});

test('a blocked XREADGROUP gets an error when its stream or group is removed', async (t) => {
  const node = await startLeader(t);
  const other = await node.connect(t);
  const endings = [
    ...['del s', 'unlink s', 'flushall', 'flushdb', 'swapdb 0 1', 'rename s r', 'move s 1'],
    ...['expire s 0', 'xgroup destroy s g', 'set s 1', 'lpush l 1;rename l s'],
  ];
  for (const ending of endings) {
    await other.ask('flushall');
    await other.ask('xgroup create s g $ mkstream');
    const [reader, client] = [await node.connect(t), await node.connect(t)];
    reader.send('xread block 0 streams s $');
    client.send('xreadgroup group g c block 0 streams s >');
    await waiting(node, 2);
    for (const line of ending.split(';')) await other.ask(line);
    assert.match(String(await client.value()), /^-(NOGROUP|WRONGTYPE) /, ending);
    // The XREAD client stays blocked, because XREAD does not need the stream to exist.
    await waiting(node, 1);
    reader.socket.end();
    await waiting(node, 0);
  }
});

test('no element is popped for a blocked client that has disconnected', async (t) => {
  const node = await startLeader(t);
  const [gone, client] = [await node.connect(t), await node.connect(t)];
  gone.send('blpop l 0');
  await waiting(node, 1);
  gone.socket.end();
  await waiting(node, 0);
  assert.equal(await client.ask('rpush l a'), 1);
  assert.equal(await client.ask('llen l'), 1);
});

test('BLPOP from a half-closed client returns an existing element but does not block', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  for (const before of ['', 'set a 1\r\nget a\r\nwait 0 100\r\n']) {
    await client.ask('rpush l x');
    const ended = await node.connect(t);
    ended.socket.end(`${before}blpop l 0\r\nblpop l 0\r\n`);
    assert.match(await ended.closed(), /\*2\r\n\$1\r\nl\r\n\$1\r\nx\r\n$/);
    await waiting(node, 0);
  }
});

test('a node notices that a client blocked in BLPOP has disconnected, even if the client sent 20 more commands first', async (t) => {
  const node = await startLeader(t);
  const gone = await node.connect(t);
  gone.send('blpop l 0');
  await waiting(node, 1);
  const [connection] = node.service.connections;
  for (let count = 0; count < 20; count += 1) {
    gone.send('ping');
    await node.until(() => connection?.socket.bytesRead === gone.socket.bytesWritten);
  }
  gone.socket.resetAndDestroy();
  await waiting(node, 0);
});

test('CLIENT UNBLOCK wakes a blocked client, and BLPOP inside a transaction never blocks', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  const id = await client.ask('client id');
  assert.equal(await other.ask(`client unblock ${id}`), 0);
  client.send('blpop l 0');
  await waiting(node, 1);
  assert.equal(await other.ask(`client unblock ${id} error`), 1);
  assert.match(String(await client.value()), /^-UNBLOCKED/);
  await client.ask('multi');
  await client.ask('blpop l 0');
  assert.deepEqual(await client.ask('exec'), [null]);
});

test('CLIENT UNBLOCK on a follower cancels a blocking command that was forwarded to the leader', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, , follower] = nodes;
  const [client, other] = [await follower.connect(t), await follower.connect(t)];
  const id = await client.ask('client id');
  assert.equal(await other.ask(`client unblock ${id}`), 0);
  for (const wait of ['blpop l 0', 'bzpopmin z 0']) {
    client.send(wait);
    await waiting(leader, 1);
    assert.equal(await other.ask(`client unblock ${id}`), 1);
    assert.equal(await client.value(), null);
    client.send(wait);
    await waiting(leader, 1);
    assert.equal(await other.ask(`client unblock ${id} error`), 1);
    assert.match(String(await client.value()), /^-UNBLOCKED/);
  }
  assert.equal(await other.ask(`client unblock ${id}`), 0);
});

test('a blocked client gets "not leader" when its node loses leadership', async (t) => {
  const { nodes } = await startElected(t);
  const [leader] = nodes;
  const [client, operator] = [await leader.connect(t), await leader.connect(t)];
  client.send('blpop l 0');
  await waiting(leader, 1);
  assert.equal(await operator.ask('raft transfer n2'), '+OK');
  assert.match(String(await client.value()), /^-not leader/);
});

test('a blocking command forwarded by a follower moves to the new leader after a leader change', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, next, follower] = nodes;
  const client = await follower.connect(t);
  client.send('blpop l 0');
  await waiting(leader, 1);
  assert.equal(await (await leader.connect(t)).ask('raft transfer n2'), '+OK');
  await waiting(next, 1);
  const pusher = await next.connect(t);
  await pusher.ask('rpush l a b');
  assert.deepEqual(await client.value(), ['l', 'a']);
  assert.deepEqual(await pusher.ask('lrange l 0 -1'), ['b']);
});

test("a blocking command's timeout does not start over after a leader change", async (t) => {
  const pass = stopTime(t);
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, next, follower] = nodes;
  const monitor = await next.connect(t);
  assert.equal(await monitor.ask('monitor'), '+OK');
  const operator = await leader.connect(t);
  await operator.ask('xgroup create s streams $ mkstream');
  const waits = [
    'blpop l 900',
    'bzmpop 900 1 z min',
    'xreadgroup group streams c block 900000 streams s >',
    'wait 9 900000',
  ];
  for (const node of [leader, follower])
    for (const wait of waits) (await node.connect(t)).send(wait);
  await leader.until(
    () => leader.service.waitingClients.size === 6 && leader.service.replicaWaits.size === 2,
  );
  pass(300_000);
  assert.equal(await operator.ask('raft transfer n2'), '+OK');
  await next.until(
    () => next.service.waitingClients.size === 6 && next.service.replicaWaits.size === 2,
  );
  const shown = monitor.received.replaceAll('"', '');
  for (const wait of waits) {
    const given = Number(/900(000)?/.exec(wait)?.[0]);
    const form = new RegExp(wait.replace(`${given}`, '([\\d.]+)'), 'g');
    const left = [...shown.matchAll(form)].map(([, timeout]) => Number(timeout));
    assert.equal(left.length, 2, wait);
    for (const timeout of left) assert.equal(timeout, (2 * given) / 3, wait);
  }
});

test('BLPOP counts its timeout in seconds, and XREAD and WAIT count theirs in milliseconds', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  const { waitingClients, replicaWaits } = node.service;
  const timers = watchTimers(t);
  for (const [line, timeoutMs, reply] of [
    ['blpop a 90.5', 90_500, null],
    ['xread block 91000 streams a $', 91_000, null],
    ['wait 1 92000', 92_000, 0],
    // Node would fire a longer timer at once.
    ['blpop a 9000000', 2 ** 31 - 1, null],
  ] as const) {
    client.send(line);
    await node.until(() => waitingClients.size + replicaWaits.size === 1);
    timers.fire(timeoutMs);
    assert.equal(await client.value(), reply);
  }
});

test('a timeout during the retry of a blocked command loses no element, and ends the wait if the retry finds none', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  const timers = watchTimers(t);
  for (const [line, reply] of [
    ['rpush a x', ['a', 'x']],
    ['set b x', null],
  ] as const) {
    client.send('blpop a 90');
    await node.until(() => node.service.waitingClients.size === 1);
    // Hold back the write and the retry, so that the timeout comes before their results.
    const held = t.mock.method(node.driver, 'request', () => {}).mock;
    other.send(line);
    await node.until(() => held.callCount() === 1);
    node.service.waitingClients.tryAll();
    timers.fire(90_000);
    held.restore();
    for (const call of held.calls) Reflect.apply(node.driver.request, node.driver, call.arguments);
    assert.deepEqual(await client.value(), reply);
  }
});

test('clients that wait at a follower get the entries that arrive in a snapshot, and those after it', async (t) => {
  const cluster = await startElected(t, {
    raft: { trailingBytesMax: 0 },
    settings: { reads: 'local' },
  });
  const [leader, follower] = cluster.nodes;
  const [writer, early, late] = [
    await leader.connect(t),
    await follower.connect(t),
    await follower.connect(t),
  ];
  early.send('xread block 0 streams a 0');
  late.send('xread block 0 streams b 0');
  await waiting(follower, 2);
  cluster.isolate(follower.id);
  await writer.check(['xadd a 1 f v', '1-0'], ['snapshot', '+OK']);
  cluster.shouldDrop = () => false;
  leader.clock.advance(settings.heartbeatIntervalMs);
  await waiting(follower, 1);
  assert.equal(follower.replica.raftState.snapshot.index, 2);
  assert.deepEqual(await early.value(), [['a', [['1-0', ['f', 'v']]]]]);
  await writer.check(['xadd b 2 f v', '2-0']);
  leader.clock.advance(settings.heartbeatIntervalMs);
  assert.deepEqual(await late.value(), [['b', [['2-0', ['f', 'v']]]]]);
});

test('a BLPOP whose connection is reset before its first try has ended takes no later element', async (t) => {
  const node = await startLeader(t);
  const [gone, client] = [await node.connect(t), await node.connect(t)];
  node.isDiskWorking = false;
  gone.send('blpop l 0');
  await node.until(() => node.replica.raftState.log.lastIndex === 2);
  gone.socket.resetAndDestroy();
  await node.until(() => node.service.connections.size === 1);
  node.resumeDisk();
  await client.check(['rpush l a', 1], ['rpush l b', 2], ['lpop l', 'a']);
});

test('a client that hangs up while its blocking command is in the log takes nothing that is pushed later', async (t) => {
  const node = await startLeader(t);
  const [gone, next, pusher] = [
    await node.connect(t),
    await node.connect(t),
    await node.connect(t),
  ];
  const hasAppended = (count: number) => node.replica.raftState.log.lastIndex === lastIndex + count;
  const { lastIndex } = node.replica.raftState.log;
  // While this write waits for the disk, the next three gather, and are then applied together.
  node.isDiskWorking = false;
  pusher.send('set a 1');
  await node.until(() => hasAppended(1));
  gone.send('brpop jobs 0');
  gone.socket.end();
  await node.until(
    () => hasAppended(2) && [...node.service.connections].some((one) => one.hasEnded),
  );
  next.send('brpop jobs 0');
  await node.until(() => hasAppended(3));
  pusher.send('lpush jobs a');
  await node.until(() => hasAppended(4));
  node.resumeDisk();
  assert.deepEqual([await gone.closed(), await next.value()], ['', ['jobs', 'a']]);
});

/** Connects a client for each line, in which `;` separates commands, and blocks them at `leader` in that order. */
async function block(t: TestContext, node: TestNode, lines: readonly string[], leader = node) {
  const clients = [];
  for (const line of lines) {
    const client = await node.connect(t);
    const { size } = leader.service.waitingClients;
    client.send(...line.split(';'));
    await waiting(leader, size + 1);
    clients.push(client);
  }
  return clients;
}

const reading = (group: string, options = 'count 1', streams = 's >') =>
  `xreadgroup group ${group} c ${options} block 0 streams ${streams}`;
const adding = (...ids: number[]) => ids.map((id) => `xadd s ${id} f v`).join(';');

/** Runs the commands, which `;` separates, in one log entry. */
async function writeTogether(t: TestContext, node: TestNode, lines: string): Promise<void> {
  const writer = await node.connect(t);
  for (const line of ['multi', ...lines.split(';'), 'exec']) await writer.ask(line);
}

test('a write costs one more log entry for each client that it serves, and serves the first in line', async (t) => {
  const each = (line: string) => [line, line, line, line];
  const cases: readonly (readonly [waits: string[], write: string, served: number[]])[] = [
    [each('blpop l 0'), 'rpush l a b', [0, 1]],
    [each('blmove l m left left 0'), 'rpush l a', [0]],
    [each('blmpop 0 1 l left count 3'), 'rpush l a b c d', [0, 1]],
    [each('bzmpop 0 1 z min count 2'), 'zadd z 1 a 2 b', [0]],
    [['bzpopmin l 0', 'blpop m l 0', 'blpop l 0'], 'rpush l a', [1]],
    [['blpop l m 0', 'blpop m 0', 'blpop m 0'], 'rpush l a;rpush m b', [0, 1]],
    [each(reading('g')), adding(1), [0]],
    [each(reading('g', 'count 2')), adding(1, 2, 3), [0, 1]],
    [each(reading('g', 'noack')), adding(1, 2, 3), [0]],
    [[reading('g'), reading('g'), reading('h'), reading('h')], adding(1), [0, 2]],
    [
      [reading('g', 'count 1', 'r s > >'), ...each(reading('g'))],
      `${adding(1, 2)};xadd r 1 f v`,
      [0, 1],
    ],
    [each(reading('g')), `${adding(1)};xdel s 1`, []],
    [each(reading('g')), 'xgroup createconsumer s g d;xgroup destroy s h', []],
    [[reading('g'), reading('h'), reading('h')], 'xgroup destroy s h', [1, 2]],
  ];
  for (const [waits, write, served] of cases) {
    const node = await startLeader(t);
    await writeTogether(
      t,
      node,
      'xgroup create s g $ mkstream;xgroup create s h $;xgroup create r g $ mkstream',
    );
    const clients = await block(t, node, waits);
    const { lastIndex } = node.replica.raftState.log;
    await writeTogether(t, node, write);
    for (const at of served) assert.ok(await clients[at]?.value(), write);
    // Any needless retry is in the log before this write.
    await (await node.connect(t)).ask('set done 1');
    assert.equal(node.service.waitingClients.size, waits.length - served.length, write);
    assert.equal(node.replica.raftState.log.lastIndex - lastIndex, 2 + served.length, write);
  }
});

test('an entry wakes every XREAD that it is new to', async (t) => {
  const node = await startLeader(t);
  const lines = ['$', '5', '$', '4'].map((id) => `xread count 1 block 0 streams s ${id}`);
  const clients = await block(t, node, lines);
  await writeTogether(t, node, adding(5));
  for (const at of [0, 2, 3])
    assert.deepEqual(await clients[at]?.value(), [['s', [['5-0', ['f', 'v']]]]]);
  assert.equal(node.service.waitingClients.size, 1);
});

test('a consumer that is deleted while it is blocked stays deleted until it gets an entry', async (t) => {
  const node = await startLeader(t);
  const other = await node.connect(t);
  await other.ask('xgroup create s g $ mkstream');
  const [client] = await block(t, node, [reading('g')]);
  await other.check(
    ['xgroup delconsumer s g c', 0],
    ['set a 1', '+OK'],
    ['xinfo consumers s g', []],
  );
  await other.ask(adding(1));
  assert.ok(await client?.value());
  await other.check(['xgroup delconsumer s g c', 1]);
});

test('a client whose first try ends together with a push does not overtake those that wait', async (t) => {
  const node = await startLeader(t);
  const [first] = await block(t, node, ['blpop l 0']);
  const { lastIndex } = node.replica.raftState.log;
  node.isDiskWorking = false;
  for (const [at, line] of ['set a 1', 'blpop l 0', 'rpush l a'].entries()) {
    (await node.connect(t)).send(line);
    await node.until(() => node.replica.raftState.log.lastIndex > lastIndex + at);
  }
  node.resumeDisk();
  assert.deepEqual(await first?.value(), ['l', 'a']);
});

test('an entry goes to the next consumer if the first ones have lost their permission', async (t) => {
  const node = await startLeader(t);
  const other = await node.connect(t);
  await other.check(
    ['xgroup create s g $ mkstream', '+OK'],
    ['acl setuser u on nopass ~* +@all', '+OK'],
  );
  const refused = await block(t, node, Array(3).fill(`auth u x;${reading('g')}`));
  const [next] = await block(t, node, [reading('g')]);
  await other.check(['acl setuser u -xreadgroup', '+OK'], [adding(1), '1-0']);
  assert.deepEqual(await next?.value(), [['s', [['1-0', ['f', 'v']]]]]);
  for (const client of refused) assert.match(String(await client.values(2)), /^\+OK,-NOPERM/);
});

test('consumers at a follower get one entry each, before and after a leader change', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, next, follower] = nodes;
  await writeTogether(t, leader, 'xgroup create s g $ mkstream');
  const [gone, ...clients] = await block(t, follower, Array(5).fill(reading('g')), leader);
  gone?.socket.resetAndDestroy();
  await waiting(leader, 4);
  await writeTogether(t, leader, adding(1));
  await waiting(leader, 3);
  assert.equal(await (await leader.connect(t)).ask('raft transfer n2'), '+OK');
  await waiting(next, 3);
  await writeTogether(t, next, adding(2, 3, 4));
  const replies = await Promise.all(clients.map((client) => client.value()));
  assert.deepEqual(
    replies.map(String).sort(),
    [1, 2, 3, 4].map((id) => `s,${id}-0,f,v`),
  );
});
