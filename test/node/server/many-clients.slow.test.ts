import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { Connection } from '../../../src/node/server/client/connection.ts';
import { clientsMax } from '../../../src/node/server/server-limits.ts';
import { startCluster } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

const mebibyte = 1024 * 1024;

test('a node keeps serving commands while 1,000 idle clients are connected', async (t) => {
  const node = await startLeader(t);
  const idle = await Promise.all(Array.from({ length: 1000 }, () => node.connect(t)));
  const client = await node.connect(t);
  assert.equal(await client.ask('set a b'), '+OK');
  const list = String(await client.ask('client list'));
  assert.equal(list.split('\n').length - 1, 1001);
  assert.match(String(await client.ask('info clients')), /connected_clients:1001\r\n/);
  for (const each of idle) each.socket.destroy();
  await node.until(() => node.service.connections.size === 1);
});

test('a client beyond the connection limit gets an error and is disconnected, while earlier clients stay connected', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  await client.ask('ping');
  // These objects simulate thousands of sockets.
  const others = Array.from({ length: clientsMax - 1 }, () => ({ socket: { destroy() {} } }));
  for (const other of others) node.service.connections.add(other as Connection);
  const late = await node.connect(t);
  late.send('set a b');
  assert.equal(await late.closed(), '-ERR max number of clients reached\r\n');
  assert.equal(await client.ask('exists a'), 0);
  assert.match(String(await client.ask('info stats')), /rejected_connections:1\r\n/);
  for (const other of others) node.service.connections.delete(other as Connection);
  assert.equal(await (await node.connect(t)).ask('ping'), '+PONG');
});

test('the server can shut down even if a client rejected by the connection limit keeps its socket open', async (t) => {
  const node = await startLeader(t);
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const others = Array.from({ length: clientsMax }, () => ({ socket: { destroy() {} } }));
  for (const other of others) node.service.connections.add(other as Connection);
  const late = await node.connect(t, { allowHalfOpen: true });
  late.send('ping');
  await late.ended();
  mock.timers.tick(1000);
  await node.stop();
});

test('replies to a client that does not read them use bounded memory, and other clients are still served', async (t) => {
  const node = await startLeader(t);
  const [slow, other] = [await node.connect(t), await node.connect(t)];
  slow.write(encodeRequest(['set', 'a', 'x'.repeat(mebibyte)]));
  assert.equal(await slow.line(), '+OK');
  slow.socket.pause();
  slow.write(encodeRequest(['get', 'a']).repeat(200));
  const [connection] = [...node.service.connections];
  await node.until(() => connection?.socket.writableNeedDrain === true);
  for (let at = 0; at < 100; at += 1) {
    assert.equal(await other.ask('ping'), '+PONG');
    assert.ok((connection?.socket.writableLength ?? 0) < 4 * mebibyte);
  }
  assert.equal(await other.ask('set b c'), '+OK');
  slow.socket.resume();
  const reply = `$${mebibyte}\r\n${'x'.repeat(mebibyte)}\r\n`;
  for (let at = 0; at < 200; at += 1) assert.equal((await slow.take(reply.length)) === reply, true);
});

test('the server stops reading from a client that does not read its replies', async (t) => {
  const node = await startLeader(t);
  const [slow, other] = [await node.connect(t), await node.connect(t)];
  slow.write(encodeRequest(['set', 'a', 'x'.repeat(mebibyte)]));
  assert.equal(await slow.line(), '+OK');
  slow.socket.pause();
  slow.write(encodeRequest(['get', 'a']).repeat(1_000_000));
  const [connection] = [...node.service.connections];
  await node.until(() => connection?.socket.isPaused() === true);
  for (let at = 0; at < 20; at += 1) await other.ask('ping');
  const readBytes = connection?.socket.bytesRead ?? 0;
  assert.ok(readBytes < 3 * mebibyte, `${readBytes} bytes were read`);
});

test('a leaderless follower stops reading from a client once its queued commands reach a byte limit', async (t) => {
  const { nodes } = await startCluster(t, { settings: { follower: 'proxy' } });
  const [, follower] = nodes;
  const client = await follower.connect(t);
  const [connection] = [...follower.service.connections];
  client.write(encodeRequest(['set', 'a', 'x'.repeat(mebibyte)]).repeat(50));
  await follower.until(() => connection?.socket.isPaused() === true);
  const other = await follower.connect(t);
  for (let at = 0; at < 20; at += 1) await other.ask('ping');
  const readBytes = connection?.socket.bytesRead ?? 0;
  assert.ok(readBytes < 16 * mebibyte, `${readBytes} bytes were read`);
  await nodes[0].lead();
  for (let at = 0; at < 50; at += 1) assert.equal(await client.line(), '+OK');
});

test('declaring a 64 MiB argument without sending it uses little memory', async (t) => {
  const node = await startLeader(t);
  const before = process.memoryUsage().rss;
  const clients = await Promise.all(Array.from({ length: 50 }, () => node.connect(t)));
  for (const client of clients) client.write(`*2\r\n$3\r\nget\r\n$${64 * mebibyte}\r\nx`);
  const other = await node.connect(t);
  assert.equal(await other.ask('ping'), '+PONG');
  assert.ok(process.memoryUsage().rss - before < 256 * mebibyte);
});

test('incomplete large requests share one memory limit, and small requests still succeed when it is reached', async (t) => {
  const node = await startLeader(t);
  const [greedy, small] = [await node.connect(t), await node.connect(t)];
  const start = `*3\r\n$3\r\nset\r\n$1\r\na\r\n$${64 * mebibyte}\r\n`;
  greedy.write(start + 'x'.repeat(mebibyte));
  await node.until(() => node.service.clientMemory.bytes >= mebibyte);
  // This simulates many other clients with large incomplete requests.
  const others = 1024 * mebibyte;
  node.service.clientMemory.replace(0, others);
  greedy.write('x'.repeat(mebibyte));
  assert.match(await greedy.closed(), /^-OOM command not allowed/);
  assert.equal(await small.ask('set a b'), '+OK');
  assert.match(String(await small.ask('info memory')), /mem_clients_normal:\d+\r\n/);
  await node.until(() => node.service.clientMemory.bytes === others);
});

test('the server stops reading from a client when large replies pile up behind a SET that is waiting for the disk', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  node.isDiskWorking = false;
  client.send('set a b');
  const echo = encodeRequest(['echo', 'x'.repeat(mebibyte)]);
  client.write(echo.repeat(50));
  const [connection] = [...node.service.connections];
  await node.until(() => connection?.socket.isPaused() === true);
  for (let at = 0; at < 20; at += 1) await other.ask('ping');
  const readBytes = connection?.socket.bytesRead ?? 0;
  assert.ok(readBytes < 16 * mebibyte, `${readBytes} bytes were read`);
  node.resumeDisk();
  assert.equal(await client.line(), '+OK');
  for (let at = 0; at < 50; at += 1) assert.equal(String(await client.value()).length, mebibyte);
});

test('when clients use too much memory, the client with the most pending reply bytes is disconnected', async (t) => {
  const node = await startLeader(t);
  const [greedy, modest, small] = await Promise.all([1, 2, 3].map(() => node.connect(t)));
  assert.ok(greedy && modest && small);
  node.isDiskWorking = false;
  for (const [client, count] of [
    [greedy, 3],
    [modest, 2],
  ] as const) {
    client.send('set a b');
    client.write(encodeRequest(['echo', 'x'.repeat(mebibyte)]).repeat(count));
  }
  await node.until(() => node.service.clientMemory.bytes >= 5 * mebibyte);
  // This simulates many other clients. The limit for all clients together is 512 MiB.
  const others = 508 * mebibyte;
  node.service.clientMemory.replace(0, others);
  await greedy.closed();
  assert.ok(node.service.clientMemory.bytes < others + 3 * mebibyte);
  node.service.clientMemory.replace(others, 0);
  node.resumeDisk();
  assert.equal(await modest.line(), '+OK');
  assert.equal(String(await modest.value()).length, mebibyte);
  assert.equal(await small.ask('ping'), '+PONG');
});
