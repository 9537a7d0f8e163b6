import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { Connection } from '../../../src/node/server/client/connection.ts';
import type { TestClient } from './test-client.ts';
import { startLeader, type TestNode } from './test-node.ts';

const setA = encodeRequest(['set', 'a', 'b']);

async function connected(t: TestContext): Promise<[TestNode, TestClient]> {
  const node = await startLeader(t);
  return [node, await node.connect(t)];
}

const faults: readonly [bytes: string, error: string][] = [
  ['*1\r\n:1\r\n', "expected '$', got ':'"],
  ['*1\r\n*1\r\n', "expected '$', got '*'"],
  ['*1.5\r\n', 'invalid multibulk length'],
  ['*2147483647\r\n', 'invalid multibulk length'],
  ['*1\r\n$-5\r\n', 'invalid bulk length'],
  ['*1\r\n$99999999999\r\n', 'invalid bulk length'],
  ['*1\r\n$1\r\nxx\r\n', 'expected CRLF after a bulk string'],
  [`*${'1'.repeat(70_000)}`, 'too big mbulk count string'],
  ['x'.repeat(70_000), 'too big inline request'],
  ['SET a "b\r\n', 'unbalanced quotes in request'],
];

for (const [bytes, error] of faults) {
  test(`a request that starts with ${JSON.stringify(bytes.slice(0, 20))} closes the connection with the protocol error "${error}"`, async (t) => {
    const [node, client] = await connected(t);
    client.write(`${setA}${bytes}\r\n${encodeRequest(['set', 'a', 'after'])}`);
    assert.equal(await client.closed(), `+OK\r\n-ERR Protocol error: ${error}\r\n`);
    assert.equal(await (await node.connect(t)).ask('get a'), 'b');
  });
}

test('a protocol error is sent after the replies to earlier commands', async (t) => {
  const [node, client] = await connected(t);
  node.isDiskWorking = false;
  client.write(`${setA}*x\r\n`);
  assert.equal(await (await node.connect(t)).ask('ping'), '+PONG');
  assert.equal(client.received, '');
  node.resumeDisk();
  const answers = '+OK\r\n-ERR Protocol error: invalid multibulk length\r\n';
  assert.equal(await client.closed(), answers);
});

const attacks = [
  'POST / HTTP/1.1\r\n',
  'post / HTTP/1.1\r\n',
  'Host: 127.0.0.1:5379\r\n',
  'HOST: localhost\r\n',
  encodeRequest(['POST', '/', 'HTTP/1.1']),
];

for (const attack of attacks) {
  test(`the HTTP line ${JSON.stringify(attack)} on the RESP port closes the connection without a reply, and no command runs`, async (t) => {
    const [node, client] = await connected(t);
    client.write(`${attack}\r\nSET a b\r\n${setA}`);
    assert.equal(await client.closed(), '');
    assert.equal(await (await node.connect(t)).ask('exists a'), 0);
    assert.match(
      node.warnings.join(),
      /^closed a connection from 127\.0\.0\.1: HTTP on the RESP port/,
    );
  });
}

test('an HTTP GET on the RESP port closes the connection at its Host line', async (t) => {
  const [node, client] = await connected(t);
  client.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\nSET a b\r\n');
  await client.closed();
  assert.equal(await (await node.connect(t)).ask('exists a'), 0);
});

test('the server warns at most once a minute about HTTP requests on the RESP port', async (t) => {
  const node = await startLeader(t);
  // A whole number, so that the sums below are exact.
  let nowMs = Math.ceil(performance.now());
  t.mock.method(performance, 'now', () => nowMs);
  const warningsAfter = async (passedMs: number) => {
    nowMs += passedMs;
    const client = await node.connect(t);
    client.write('POST / HTTP/1.1\r\n');
    await client.closed();
    return node.warnings.length;
  };
  for (let at = 0; at < 5; at += 1) assert.equal(await warningsAfter(0), 1);
  assert.equal(await warningsAfter(59_999), 1);
  assert.equal(await warningsAfter(1), 2);
  assert.equal(await warningsAfter(59_999), 2);
});

test('a client still gets its replies if it half-closes the connection right after sending its commands', async (t) => {
  const [node, client] = await connected(t);
  node.isDiskWorking = false;
  client.socket.end(setA + encodeRequest(['get', 'a']), 'latin1');
  assert.equal(await (await node.connect(t)).ask('ping'), '+PONG');
  node.resumeDisk();
  assert.equal(await client.closed(), '+OK\r\n$1\r\nb\r\n');
});

test('a client that half-closes after a long pipeline gets every reply', async (t) => {
  const [, client] = await connected(t);
  client.socket.end(encodeRequest(['ping']).repeat(10_000), 'latin1');
  assert.equal(await client.closed(), '+PONG\r\n'.repeat(10_000));
});

test('a command that is cut short by the end of the stream is not run', async (t) => {
  const [node, client] = await connected(t);
  client.socket.end(encodeRequest(['ping']) + setA.slice(0, -3), 'latin1');
  assert.equal(await client.closed(), '+PONG\r\n');
  assert.equal(await (await node.connect(t)).ask('exists a'), 0);
});

test('a client that half-closes without sending anything is disconnected', async (t) => {
  const [, client] = await connected(t);
  client.socket.end();
  assert.equal(await client.closed(), '');
});

test('the server discards a half-received command when its connection is reset, and keeps serving other clients', async (t) => {
  const [node, client] = await connected(t);
  const other = await node.connect(t);
  client.write(setA.slice(0, -3));
  await other.ask('ping');
  client.socket.resetAndDestroy();
  await node.until(() => node.service.connections.size === 1);
  assert.equal(await other.ask('exists a'), 0);
});

test('a connection reset does not cancel an in-flight write or affect other clients', async (t) => {
  const [node, client] = await connected(t);
  const other = await node.connect(t);
  node.isDiskWorking = false;
  client.write(setA + encodeRequest(['ping']).repeat(5000));
  await other.ask('ping');
  client.socket.resetAndDestroy();
  await node.until(() => node.service.connections.size === 1);
  node.resumeDisk();
  assert.equal(await other.ask('get a'), 'b');
});

test('queued commands of a closed connection are not run', async (t) => {
  const [node, client] = await connected(t);
  const other = await node.connect(t);
  node.isDiskWorking = false;
  client.write(encodeRequest(['incr', 'n']).repeat(3000));
  const isFull = ({ writesPending }: Connection) => writesPending === 1024;
  await node.until(() => [...node.service.connections].some(isFull));
  client.socket.resetAndDestroy();
  await node.until(() => node.service.connections.size === 1);
  node.resumeDisk();
  for (let at = 0; at < 20; at += 1) await other.ask('set done yes');
  assert.equal(await other.ask('get n'), '1024', 'the commands that were in progress');
});

test('a client that stays connected after QUIT is closed after 1 s', async (t) => {
  const node = await startLeader(t);
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const client = await node.connect(t, { allowHalfOpen: true });
  await client.ask('ping');
  const [{ socket } = assert.fail()] = node.service.connections;
  assert.equal(await client.ask('quit'), '+OK');
  await client.ended();
  client.write('ignored after QUIT\r\n');
  assert.equal(socket.destroyed, false);
  mock.timers.tick(1000);
  await node.until(() => socket.destroyed);
});

test('closing the server disconnects every client without sending anything more', async (t) => {
  const node = await startLeader(t);
  const clients = [await node.connect(t), await node.connect(t)];
  await clients[0]?.ask('ping');
  await node.stop();
  for (const client of clients) assert.equal(await client.closed(), '');
});

test('a graceful stop replies to in-flight commands and runs no new ones', async (t) => {
  const [node, busy] = await connected(t);
  const [idle, waiting] = [await node.connect(t), await node.connect(t)];
  assert.equal(await idle.ask('ping'), '+PONG');
  waiting.send('blpop l 0');
  await node.until(() => node.service.waitingClients.size === 1);
  node.isDiskWorking = false;
  busy.send('set a 1', 'get a', 'set a 2');
  await node.until(() => node.replica.raftState.log.lastIndex > node.replica.raftState.lastApplied);
  node.server.stopListening();
  const finished = node.server.finishRequests();
  assert.deepEqual([await idle.closed(), await waiting.closed()], ['', '']);
  busy.send('set a 3');
  node.resumeDisk();
  assert.equal(await busy.closed(), '+OK\r\n$1\r\n1\r\n');
  await finished;
  assert.equal(node.replica.machine.store.value('a'), '1');
});

test('a client that begins a TLS handshake on a plain port is disconnected without a reply', async (t) => {
  const [, client] = await connected(t);
  client.write('\x16\x03\x01');
  assert.equal(await client.closed(), '');
});

test("a graceful stop delivers a reply that is still in the socket's buffer", async (t) => {
  const [node, client] = await connected(t);
  await client.ask('ping');
  const [{ socket } = assert.fail()] = node.service.connections;
  socket.cork();
  client.send('incr n');
  await node.until(() => socket.writableLength > 0);
  node.server.stopListening();
  await node.server.finishRequests();
  assert.equal(await client.closed(), ':1\r\n');
});
