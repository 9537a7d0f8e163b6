/** Tests the limits on what clients may use, at their boundaries. The slow tests reach the same limits with real load. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { PassThrough, Readable } from 'node:stream';
import { test } from 'node:test';
import { bulkReply, okReply } from '../../../src/core/base/index.ts';
import { AnswerQueue } from '../../../src/node/server/client/answer-queue.ts';
import { TransactionQueue } from '../../../src/node/server/client/transaction-queue.ts';
import { ForwardingSessions } from '../../../src/node/server/forward/forwarding-sessions.ts';
import { ConnectionLimiter } from '../../../src/node/server/http/connection-limiter.ts';
import { textAnswer } from '../../../src/node/server/http/http-answer.ts';
import { withBody } from '../../../src/node/server/http/http-bodies.ts';
import { ClientMemory } from '../../../src/node/server/sockets/client-memory.ts';
import { LongCopies } from '../../../src/node/server/sockets/long-copies.ts';
import { command } from '../runtime/requests.ts';
import { HttpNode } from './http-node.ts';
import { startLeader } from './test-node.ts';

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

test('once clients have used up their shared memory, only those with at most 64 KiB may use more', () => {
  let alarms = 0;
  const memory = new ClientMemory(100, () => {
    alarms += 1;
  });
  for (const [bytes, mayGrow, expectedAlarms] of [
    [99, true, 0],
    [100, false, 0],
    [102, false, 1],
    [102, false, 1],
    [101, false, 1],
    [0, true, 1],
  ] as const) {
    memory.replace(memory.bytes, bytes);
    assert.deepEqual(
      [memory.bytes, memory.mayGrow(64 * kibibyte + 1), alarms],
      [bytes, mayGrow, expectedAlarms],
    );
    assert.ok(memory.mayGrow(64 * kibibyte));
  }
});

test('transactions, subscriptions, waiting commands and incomplete requests count as client memory until they end', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  const usesAbout = (bytes: number) =>
    node.until(() => Math.abs(node.service.clientMemory.bytes - bytes) <= bytes / 10);
  const word = 'x'.repeat(10_000);
  for (const [text, bytes] of [
    [`multi\r\nget ${word}\r\n`, 10_000],
    ['discard\r\n', 0],
    [`subscribe ${word} ${word}\r\n`, 10_000],
    [`unsubscribe other ${word}\r\n`, 0],
    [`blpop ${word}`, 10_000],
    [` ${word} 0\r\n`, 20_000],
  ] as const) {
    client.write(text);
    await usesAbout(bytes);
  }
  client.socket.destroy();
  await usesAbout(0);
});

test('when client memory runs out, the client with the most unsent replies is closed, and a large request is refused', async (t) => {
  const node = await startLeader(t);
  const { clientMemory, connections } = node.service;
  node.isDiskWorking = false;
  for (const bytes of [70_000, 90_000, 80_000, 60_000]) {
    (await node.connect(t)).send('set a 1', `echo ${'x'.repeat(bytes)}`);
    await node.until(() =>
      [...connections].some(({ owedBytes }) => owedBytes >= bytes && owedBytes < bytes + 1000),
    );
  }
  const all = [...connections];
  for (const closed of [[1], [1, 2], [0, 1, 2], [0, 1, 2]]) {
    clientMemory.replace(0, 512 * mebibyte);
    assert.deepEqual(
      all.flatMap(({ isClosed }, at) => (isClosed ? [at] : [])),
      closed,
    );
  }
  const client = await node.connect(t);
  await client.check(['ping', '+PONG'], [`echo ${'x'.repeat(200_000)}`, /^-OOM /]);
  await client.closed();
});

test('a connection is full at 1,024 pending replies or 8 MiB, and every reply that leaves frees its share', () => {
  const queue = new AnswerQueue(
    new LongCopies(
      () => assert.fail(),
      () => {},
    ),
  );
  const slot = { reply: okReply, protocol: 2, requestBytes: 0, replyBytes: 0 } as const;
  const fillAndDrain = () => {
    assert.equal(queue.isFull, false);
    queue.add({ ...slot, requestBytes: 1 });
    assert.equal(queue.isFull, true);
    queue.writeTo({ writableNeedDrain: true } as Socket);
    assert.equal(queue.isFull, true);
    queue.writeTo({ write: () => true } as unknown as Socket);
    assert.deepEqual([queue.isEmpty, queue.requestBytes, queue.replyBytes], [true, 0, 0]);
  };
  for (let count = 0; count < 1023; count += 1) queue.add({ ...slot });
  fillAndDrain();
  queue.add({ ...slot, requestBytes: mebibyte - 1, replyBytes: mebibyte });
  queue.add({ ...slot, replyBytes: 2 * mebibyte }, false);
  queue.add({ ...slot, reply: bulkReply('x'.repeat(100_000)), replyBytes: 4 * mebibyte });
  fillAndDrain();
});

test('a transaction may hold exactly 64 MiB and 65,536 words, where each command adds two', () => {
  for (const [first, last, fits] of [
    [['x'.repeat(64 * mebibyte)], [''], true],
    [['x'.repeat(64 * mebibyte)], ['x'], false],
    [Array(65_532).fill('x'), [], true],
    [Array(65_532).fill('x'), [''], false],
  ] as const) {
    const queue = new TransactionQueue(null, 0);
    const step = { command: command('dbsize') };
    assert.equal(queue.add(step, first), null);
    assert.equal(queue.add(step, last) === null, fits);
    assert.deepEqual([queue.isAborted, queue.size, queue.bytes > 0], [!fits, fits ? 2 : 0, fits]);
  }
});

test('a node forwards at most 1,000 writes at once, not counting blocking commands, and reuses their sessions', () => {
  const sessions = new ForwardingSessions();
  const taken = [
    sessions.take(true),
    ...Array.from({ length: 1000 }, () => sessions.take()),
    sessions.take(true),
  ];
  assert.equal(new Set(taken.map((session) => session?.id ?? assert.fail())).size, 1002);
  const [blocking = null, write = null] = taken;
  sessions.release(blocking, true);
  sessions.release({ id: 'of a client', serial: 1 });
  assert.equal(sessions.take(), null);
  sessions.release(write);
  assert.deepEqual([sessions.take(), sessions.take()], [{ id: write?.id, serial: 2 }, null]);
});

test('at the limit of HTTP connections, the oldest silent one makes room, or else the new one is closed', async () => {
  const limiter = new ConnectionLimiter(2);
  const connect = () => {
    const socket = new PassThrough() as unknown as Socket;
    limiter.take(socket);
    return socket;
  };
  const [first, second, third] = [connect(), connect(), connect()];
  for (const socket of [second, third]) limiter.markActive(socket);
  assert.deepEqual(
    [first, second, third, connect(), connect()].map(({ destroyed }) => destroyed),
    [true, false, false, true, true],
  );
  await once(second.destroy(), 'close');
  assert.equal(connect().destroyed, false);
});

test('an HTTP body may have 64 MiB, and counts as client memory until its request is answered', async () => {
  const send = async (chunks: Buffer[], headers = {}, memory = new ClientMemory(Infinity)) => {
    const incoming = Object.assign(Readable.from(chunks), { headers }) as IncomingMessage;
    const answer = await withBody(memory, incoming, async (body) => {
      assert.deepEqual([body, memory.bytes], [chunks.join(''), body.length]);
      return textAnswer(200, '');
    });
    assert.equal(memory.bytes, 0);
    return answer?.status;
  };
  const large = Buffer.alloc(mebibyte);
  assert.equal(await send(Array.from({ length: 1030 }, (_, at) => Buffer.from(`${at}`))), 200);
  assert.equal(await send([], { 'content-length': `${64 * mebibyte}` }), 200);
  assert.equal(await send([], { 'content-length': `${64 * mebibyte + 1}` }), 413);
  assert.equal(await send([...Array(64).fill(large), Buffer.alloc(1)]), 413);
  assert.equal(await send(Array(64).fill(large), {}, new ClientMemory(64 * mebibyte)), 503);
});

test('pipelined HTTP requests run in order, and one more than the limit closes the connection', async (t) => {
  const node = await startLeader(t);
  const client = await (await HttpNode.start(t, node, { pipelineMax: 3 })).connect();
  const get = (path: string) => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
  for (const value of ['one', 'two', 'three']) {
    client.write(get(`/set?key=a&value=${value}`) + get('/db/a'));
    await node.until(() => client.received.endsWith(value));
  }
  client.write(get('/set?key=a&value=four').repeat(4));
  assert.match(await client.closed(), /three$/);
});

test('an HTTP upload that breaks off stores nothing, and frees its memory', async (t) => {
  const node = await startLeader(t);
  const { clientMemory } = node.service;
  const http = await HttpNode.start(t, node);
  const gone = await http.connect();
  gone.write('PUT /db/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\nhalf');
  await node.until(() => clientMemory.bytes === 4);
  gone.socket.destroy();
  await node.until(() => clientMemory.bytes === 0);
  assert.equal((await http.ask('GET /db/a')).status, 404);
});

test('a connection runs no commands while its socket is full, and goes on when it drains', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  await client.ask('ping');
  const [{ socket } = assert.fail()] = node.service.connections;
  const text = 'x'.repeat(socket.writableHighWaterMark);
  socket.cork();
  client.send(`echo ${text}`);
  await node.until(() => socket.writableNeedDrain);
  client.send('incr n');
  await node.until(() => socket.bytesRead === client.socket.bytesWritten);
  await (await node.connect(t)).check(['incr n', 1]);
  socket.uncork();
  assert.deepEqual(await client.values(2), [text, 2]);
});
