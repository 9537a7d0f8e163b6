/** Tests CLIENT PAUSE: which commands are blocked, and the order in which they resume. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { Connection } from '../../../src/node/server/client/connection.ts';
import { stopTime, watchTimers } from '../runtime/stopped-time.ts';
import { HttpNode } from './http-node.ts';
import { startLeader } from './test-node.ts';

async function start(t: TestContext) {
  const node = await startLeader(t);
  const [own, other] = [await node.connect(t), await node.connect(t)];
  const postponed = (count: number) =>
    node.until(() => node.service.clientPause.postponedCount === count);
  return { node, own, other, postponed };
}

test('CLIENT PAUSE WRITE allows reads and blocks writes until CLIENT UNPAUSE', async (t) => {
  const { own, other, postponed } = await start(t);
  assert.equal(await own.ask('client pause 100000 write'), '+OK');
  other.send('get a', 'publish', 'set a 1', 'get a');
  assert.equal(await other.value(), null);
  assert.match(String(await other.value()), /wrong number of arguments/);
  await postponed(1);
  assert.match(String(await own.ask('info clients')), /blocked_clients:1\r\n/);
  assert.match(String(await own.ask('client list')), /^id=2 .* flags=b /m);
  assert.equal(await own.ask('get a'), null);
  assert.equal(await own.ask('client unpause'), '+OK');
  assert.deepEqual(await other.values(2), ['+OK', '1']);
});

test('CLIENT PAUSE blocks all commands until its timeout expires', async (t) => {
  const { own, other, postponed } = await start(t);
  const timers = watchTimers(t);
  await own.ask('client pause 90000');
  own.send('client unpause');
  other.send('ping');
  await postponed(2);
  timers.fire(90_000);
  assert.deepEqual([await own.value(), await other.value()], ['+OK', '+PONG']);
});

test('CLIENT PAUSE WRITE inside MULTI lets its own transaction finish, then blocks other transactions unless they are read-only', async (t) => {
  const { own, other, postponed } = await start(t);
  await other.ask('multi');
  await other.ask('set a 1');
  own.send('multi', 'set b 1', 'client pause 100000 write', 'set c 1', 'exec', 'mget b c');
  assert.deepEqual((await own.values(6)).slice(4), [
    ['+OK', '+OK', '+OK'],
    ['1', '1'],
  ]);
  other.send('exec', 'eval return(1) 0');
  await postponed(1);
  own.write(encodeRequest(['eval', '#!lua flags=no-writes\nreturn 123', '0']));
  assert.equal(await own.value(), 123);
  own.send('multi', 'get a', 'exec');
  assert.deepEqual(await own.values(3), ['+OK', '+QUEUED', [null]]);
  await own.ask('client unpause');
  assert.deepEqual(await other.values(2), [['+OK'], 1]);
});

test('CLIENT PAUSE replies only after in-flight writes have finished', async (t) => {
  const { node, own, other } = await start(t);
  node.isDiskWorking = false;
  other.send('set a 1');
  await node.until(() =>
    [...node.service.connections].some(({ writesPending }) => writesPending > 0),
  );
  own.send('client pause 100000 write');
  const [{ client }] = [...node.service.connections] as [Connection];
  await node.until(() => node.service.clientPause.holds(client, ['set', 'a', '2']));
  other.send('set a 2');
  await node.until(() => node.service.clientPause.postponedCount === 1);
  assert.equal(own.received, '');
  node.resumeDisk();
  assert.deepEqual([await own.value(), await own.ask('get a')], ['+OK', '1']);
});

test('a connection counts exactly the commands in flight, whatever it has run before', async (t) => {
  const { node, own } = await start(t);
  const [connection] = [...node.service.connections] as [Connection];
  const pending = () => [connection.readsPending, connection.writesPending];
  for (const lines of [
    ['set a 1', 'get a', 'ping', 'incr a'],
    ['rpush l x y', 'blpop l 0', 'blmove l m left left 0'],
    ['blpop none 0.001'],
    ['xadd x 1 a b', 'xread block 0 streams x 0', 'xread block 1 streams x $'],
    ['lpush a x', 'llen a', 'blpop a 0', 'set', 'nonsense'],
    ['watch a', 'multi', 'get a', 'blpop none 0', 'exec'],
    ['multi', 'get a', 'exec', 'multi', 'set a 2', 'discard'],
    ['eval return(1) 0', 'eval_ro return(1) 0', 'publish news x', 'wait 0 0'],
  ]) {
    own.send(...lines);
    await own.values(lines.length);
    assert.deepEqual(pending(), [0, 0], lines.join(', '));
  }
  node.isDiskWorking = false;
  own.send('set a 3');
  await node.until(() => connection.writesPending > 0);
  assert.deepEqual(pending(), [0, 1]);
  node.resumeDisk();
  assert.equal(await own.value(), '+OK');
});

test('CLIENT PAUSE replies when its timeout expires, even if a write is still in flight', async (t) => {
  const { node, own, other } = await start(t);
  node.isDiskWorking = false;
  other.send('set a 1');
  await node.until(() =>
    [...node.service.connections].some(({ writesPending }) => writesPending > 0),
  );
  assert.equal(await own.ask('client pause 1 write'), '+OK');
  assert.equal(await own.ask('client pause 0'), '+OK');
  node.resumeDisk();
  assert.equal(await other.value(), '+OK');
});

test('a paused write is dropped if its client disconnects', async (t) => {
  const { node, own, other, postponed } = await start(t);
  const http = await HttpNode.start(t, node);
  await own.ask('client pause 100000 write');
  const stays = http.ask('POST /db/b', '1');
  other.send('set a 1');
  await postponed(1);
  other.socket.destroy();
  await node.until(() => node.service.connections.size === 1);
  assert.equal((await http.ask('GET /db/b')).status, 404);
  await own.ask('client unpause');
  assert.equal((await stays).status, 200);
  assert.deepEqual(await own.ask('mget a b'), [null, '1']);
});

test('CLIENT PAUSE rejects invalid arguments, and the client tracking subcommands reply as Redis does with tracking off', async (t) => {
  const { own } = await start(t);
  const caching =
    '-ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled';
  for (const [line, reply] of [
    ['client pause 10 x', '-ERR CLIENT PAUSE mode must be WRITE or ALL'],
    ['client pause x', '-ERR timeout is not an integer or out of range'],
    ['client pause -1', '-ERR timeout is negative'],
    ['client pause 0', '+OK'],
    ['client tracking off', '+OK'],
    ['client tracking maybe', '-ERR syntax error'],
    ['client caching yes', caching],
    ['client getredir', -1],
    ['client trackinginfo', ['flags', ['off'], 'redirect', -1, 'prefixes', []]],
  ] as const)
    assert.deepEqual(await own.ask(line), reply, line);
  assert.match(String(await own.ask('client tracking on')), /^-ERR client side caching is not/);
});

test('a second CLIENT PAUSE neither shortens the first nor lets reads through, and a pause that has ended counts no more', async (t) => {
  const pass = stopTime(t);
  const node = await startLeader(t);
  const { clientPause } = node.service;
  const client = await node.connect(t);
  const timers = watchTimers(t);
  await client.check(['client pause 0', '+OK'], ['client pause 90000', '+OK']);
  pass(10_000);
  clientPause.begin('write', 5000);
  client.send('get a');
  await node.until(() => clientPause.postponedCount === 1);
  timers.fire(80_000);
  assert.equal(await client.value(), null);
  await client.check(['client pause 70000 write', '+OK'], ['get a', null]);
  client.send('nonsense', 'set', 'publish news x');
  assert.match(String(await client.values(2)), /^-ERR unknown command.*-ERR wrong number/);
  await node.until(() => clientPause.postponedCount === 1);
  timers.fire(70_000);
  assert.equal(await client.value(), 0);
});

test('CLIENT PAUSE holds HTTP requests too, and waits for an HTTP write that is in flight', async (t) => {
  const node = await startLeader(t);
  const { clientPause } = node.service;
  const [http, client] = [await HttpNode.start(t, node), await node.connect(t)];
  const { mock } = t.mock.method(clientPause, 'run');
  const submitted = t.mock.method(node.driver, 'request').mock;
  node.isDiskWorking = false;
  const early = http.ask('PUT /db/a', 'early');
  await node.until(() => submitted.callCount() === 1);
  client.send('client pause 90000 write');
  await node.until(() => node.service.counters.commandsProcessed === 1);
  const late = http.ask('PUT /db/a', 'late');
  await node.until(() => mock.callCount() === 2);
  assert.equal(client.received, '');
  node.resumeDisk();
  await early;
  assert.equal((await http.ask('GET /db/a')).text, 'early');
  assert.equal(await client.value(), '+OK');
  await client.check(['client pause 90000 all', '+OK']);
  const read = http.ask('GET /db/b');
  await node.until(() => mock.callCount() === 4);
  assert.equal(submitted.callCount(), 2);
  clientPause.end();
  assert.deepEqual([(await late).status, (await read).status], [200, 404]);
});

test('a paused HTTP write does not run if its client has left, or its user has lost access meanwhile', async (t) => {
  const node = await startLeader(t);
  const [http, admin] = [await HttpNode.start(t, node), await node.connect(t)];
  const { mock } = t.mock.method(node.service.clientPause, 'run');
  for (const line of [
    'set a old',
    'acl setuser ann on >old ~* +@all',
    'acl setuser bob on >old ~* +@all',
    'client pause 90000 write',
  ])
    await admin.check([line, '+OK']);
  const gone = await http.connect();
  gone.write('DELETE /db/a HTTP/1.1\r\nHost: localhost\r\n\r\n');
  await node.until(() => mock.callCount() === 1);
  gone.socket.destroy();
  await mock.calls[0]?.result;

  const replies = ['ann:old', 'bob:old'].flatMap((login) =>
    ['PUT /db/a', 'DELETE /db/a', 'POST /set?key=a&value=new'].map((line) =>
      http.ask(line, '', { authorization: `Basic ${btoa(login)}` }),
    ),
  );
  await node.until(() => mock.callCount() === 1 + replies.length);
  await admin.check(
    ['acl setuser ann resetkeys', '+OK'],
    ['acl deluser bob', 1],
    ['client unpause', '+OK'],
  );
  const statuses = (await Promise.all(replies)).map(({ status }) => status);
  assert.deepEqual(statuses, [403, 403, 403, 401, 401, 401]);
  await admin.check(['get a', 'old']);
});

test('the timeout of an earlier CLIENT PAUSE does not end a longer one', async (t) => {
  stopTime(t);
  const node = await startLeader(t);
  await (await node.connect(t)).ask('ping');
  const { clientPause, connections } = node.service;
  const [{ client } = assert.fail()] = connections;
  node.driver.stop();
  t.mock.timers.enable({ apis: ['setTimeout'] });
  for (const durationMs of [100, 300]) clientPause.begin('all', durationMs);
  t.mock.timers.tick(299);
  assert.equal(clientPause.holds(client, ['ping']), true);
  t.mock.timers.tick(1);
  assert.equal(clientPause.holds(client, ['ping']), false);
});

test('CLIENT UNPAUSE is answered in the order of its pipeline', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('client pause 100000 write', 'client unpause', 'ping');
  assert.deepEqual(await client.values(3), ['+OK', '+OK', '+PONG']);
});
