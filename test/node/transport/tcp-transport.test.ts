/**
 * Tests what the shared transport tests in contract.ts do not cover for TcpTransport: reconnecting, bounded queues, and
 * the choice of a port.
 */

import assert from 'node:assert/strict';
import { createServer, type Socket } from 'node:net';
import { mock, type TestContext, test } from 'node:test';
import { listen } from '../../../src/node/platform/index.ts';
import { TcpTransport } from '../../../src/node/transport/index.ts';
import { FrameDecoder, frameBytesMax } from '../../../src/node/transport/tcp-frames.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { stopTime } from '../runtime/stopped-time.ts';
import { Changes } from './changes.ts';
import { Endpoint } from './endpoint.ts';
import { append, mebibyte, receiver, sender, vote } from './messages.ts';
import { DialingEndpoint } from './pair.ts';
import { clusterId, hasHistory, host, open, ruleSets, TcpNetwork } from './tcp-network.ts';

/** Starts a server that poses as a peer. Returns its port. */
async function fakePeer(t: TestContext, welcome: (socket: Socket) => void) {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    welcome(socket);
  });
  return listen(endWithTest(t, server), { host, port: 0, flag: '--port' });
}

const patience = { timeout: 60_000 };

/** Starts a transport for each endpoint, and links the first to the second. */
async function linkPair(t: TestContext, a: Endpoint, b: Endpoint) {
  const options = {
    clusterId,
    host,
    port: 0,
    flag: '--raft-port',
    advertisedAddresses: null,
    protection: open,
    historyClaim: () => hasHistory,
    ...ruleSets,
  };
  const fromA = await endWithTest(t, TcpTransport.listen({ ...options, id: sender }, a));
  const fromB = await endWithTest(t, TcpTransport.listen({ ...options, id: receiver }, b));
  fromA.link(receiver, { host, port: fromB.port });
  return { fromA, fromB };
}

// This must be the first test of the file, because it counts all sockets of the process.
test('closing the TCP transport leaves no socket open', patience, async (t) => {
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const { fromA, fromB } = await linkPair(t, a, b);
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  assert.ok(openSockets().length >= 4);
  await Promise.all([fromA.close(), fromB.close()]);
  while (openSockets().length > 0) await turn();
});

function openSockets(): string[] {
  return process.getActiveResourcesInfo().filter((name) => name.startsWith('TCP'));
}

test('a peer that restarts on the same port is reconnected automatically', async (t) => {
  const network = new TcpNetwork(t);
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const fromA = await network.start(a);
  const first = await network.start(b);
  network.link(sender, receiver);
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  await first.close();
  await a.lostPeers(1);
  const second = new Endpoint(receiver);
  const { port } = await network.start(second, first.port);
  assert.equal(port, first.port);
  const isHeard = second.receivedTerm(2).then(() => true);
  while (!(await Promise.race([isHeard, turn()]))) fromA.send([vote(2)]);
  assert.deepEqual(a.lost, [receiver]);
});

test("when a peer's address changes, messages go to the new address even if the old one still works", async (t) => {
  const network = new TcpNetwork(t);
  const [old, moved] = [new Endpoint(receiver), new Endpoint(receiver)];
  const fromA = await network.start(new Endpoint(sender));
  const oldAddress = { host, port: (await endWithTest(t, network.start(old))).port };
  fromA.link(receiver, oldAddress);
  fromA.send([vote(1)]);
  await old.receivedTerm(1);
  fromA.link(receiver, { host, port: (await network.start(moved)).port }, oldAddress);
  fromA.send([vote(2)]);
  await moved.receivedTerm(2);
  assert.deepEqual(old.messages, [vote(1)]);
});

test("a connection to a peer's second-choice address stays open when the same two addresses are configured again", async (t) => {
  const network = new TcpNetwork(t);
  const b = new Endpoint(receiver);
  const fromA = await network.start(new Endpoint(sender));
  const refusing = { host, port: await fakePeer(t, (socket) => socket.destroy()) };
  const fallback = { host, port: (await network.start(b)).port };
  fromA.link(receiver, refusing, fallback);
  const isHeard = b.receivedTerm(1).then(() => true);
  while (!(await Promise.race([isHeard, turn()]))) fromA.send([vote(1)]);
  fromA.link(receiver, refusing, fallback);
  assert.ok(fromA.isLinked(receiver));
});

function turn(): Promise<false> {
  return new Promise((resolve) => setTimeout(() => resolve(false), 2));
}

test('the transport keeps trying to connect until the peer starts listening', async (t) => {
  const network = new TcpNetwork(t);
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const fromA = await network.start(a);
  const early = await network.start(b);
  await early.close();
  fromA.link(receiver, { host, port: early.port });
  await network.start(b, early.port);
  const isHeard = b.receivedTerm(1).then(() => true);
  while (!(await Promise.race([isHeard, turn()]))) fromA.send([vote(1)]);
  assert.deepEqual(a.lost, [], 'a peer that was never connected cannot be lost');
});

test('the reconnect delay grows to at most 200 ms when a peer keeps closing the connection', async (t) => {
  const delaysMs: number[] = [];
  const { setTimeout: realSetTimeout } = globalThis;
  mock.method(globalThis, 'setTimeout', (callback: () => void, delayMs: number) => {
    // Longer timers are connection timeouts, not redial delays.
    if (delayMs > 1000) return realSetTimeout(callback, delayMs);
    delaysMs.push(delayMs);
    return realSetTimeout(callback, 0);
  });
  // Freeze the clock. A connection that lasts long resets the backoff, and on a busy machine that could happen by
  // accident.
  mock.method(performance, 'now', () => 0);
  t.after(() => mock.restoreAll());
  const changes = new Changes();
  const port = await fakePeer(t, (socket) => socket.once('data', () => socket.destroy()));
  const transport = await new TcpNetwork(t).start(new Endpoint(sender));
  transport.link(receiver, { host, port });
  const look = setInterval(changes.happened, 1);
  await changes.until(() => delaysMs.length >= 12);
  clearInterval(look);
  assert.ok((delaysMs[0] as number) <= 20);
  assert.ok(delaysMs.slice(8, 12).every((delayMs) => delayMs >= 100 && delayMs <= 200));
});

test('the send queue for a peer that does not read is bounded, and excess messages are dropped', async (t) => {
  const decoder = new FrameDecoder(frameBytesMax);
  const changes = new Changes();
  let slow: Socket | null = null;
  let heardBytes = 0;
  const port = await fakePeer(t, (socket) => {
    slow = socket.pause();
    changes.happened();
  });
  const transport = await new TcpNetwork(t).start(new Endpoint(sender));
  transport.link(receiver, { host, port });
  await changes.until(() => slow !== null);
  const message = append(mebibyte);
  for (let count = 0; count < 400; count += 1) {
    transport.send([message]);
    if (count % 40 === 0) await new Promise((resolve) => setImmediate(resolve));
  }
  const reader = slow as unknown as Socket;
  const frames: number[] = [];
  reader.on('data', (chunk: Buffer) => {
    heardBytes += chunk.length;
    for (const frame of decoder.decode(chunk)) frames.push(frame.length);
    changes.happened();
  });
  reader.resume();
  await changes.until(() => heardBytes > 60 * mebibyte);
  const isHeard = changes.until(() => (frames.at(-1) ?? mebibyte) < 100).then(() => true);
  while (!(await Promise.race([isHeard, turn()]))) transport.send([vote(1)]);
  const entries = frames.filter((bytes) => bytes > mebibyte).length;
  assert.ok(entries >= 64 && entries <= 100, `${entries} of 400 came`);
});

test('bytes from a server that is not a Raft node are ignored', async (t) => {
  const banner = 'SSH-2.0-other\r\n'.repeat(10_000);
  const a = new Endpoint(sender);
  const port = await fakePeer(t, (socket) => socket.end(banner));
  const transport = await new TcpNetwork(t).start(a);
  transport.link(receiver, { host, port });
  await a.lostPeers(1);
  assert.deepEqual(a.messages, []);
});

test('the error for a taken port names the port and the option to change', async (t) => {
  const network = new TcpNetwork(t);
  const { port } = await network.start(new Endpoint(sender));
  const again = network.start(new Endpoint(receiver), port);
  await assert.rejects(again, {
    name: 'LetoError',
    code: 'LETO_PORT_TAKEN',
    message: `port ${port} is in use by another program; choose another --raft-port`,
  });
});

test('listening on a non-local address fails with an error that names EADDRNOTAVAIL', async (t) => {
  const start = listen(endWithTest(t, createServer()), {
    host: '192.0.2.1',
    port: 0,
    flag: '--port',
  });
  await assert.rejects(start, {
    name: 'LetoError',
    code: 'LETO_BAD_OPTION',
    message: 'cannot listen on 192.0.2.1:0 (EADDRNOTAVAIL); choose another --port',
  });
});

test('port 0 stands for any free port, so two listeners get different ports', async (t) => {
  const network = new TcpNetwork(t);
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const [one, two] = [await network.start(a), await network.start(b)];
  assert.ok(one.port > 0);
  assert.notEqual(one.port, two.port);
  const server = endWithTest(t, createServer());
  assert.ok((await listen(server, { host, port: 0, flag: '--port' })) > 0);
});

test(
  'messages are delivered in order even when the receiver postpones decoding a large frame',
  patience,
  async (t) => {
    const deferred: number[] = [];
    const maybeDefer = (frameBytes: number, decode: () => void) => {
      if (frameBytes < mebibyte) return false;
      deferred.push(frameBytes);
      setTimeout(decode, 20);
      return true;
    };
    const [a, b] = [new Endpoint(sender), Object.assign(new Endpoint(receiver), { maybeDefer })];
    const { fromA } = await linkPair(t, a, b);
    const messages = [vote(1), append(2 * mebibyte, 2), append(mebibyte / 2, 3), vote(4)];
    for (const message of messages) fromA.send([message]);
    assert.deepEqual(await b.received(messages.length), messages);
    assert.equal(deferred.length, 1);
  },
);

test('after a connection that lasted 1 s, a node redials the first address quickly, and reports a known failure again', async (t) => {
  const pass = stopTime(t);
  t.mock.method(Math, 'random', () => 0);
  const timers = t.mock.method(globalThis, 'setTimeout').mock;
  const changes = new Changes();
  const lastingMs = [0, 999, 1000];
  const dialled: string[] = [];
  const addressOf = async (name: string) => {
    const hangUp = (socket: Socket) => {
      dialled.push(name);
      changes.happened();
      const ms = lastingMs.shift();
      if (ms === undefined) return;
      pass(ms);
      socket.destroy();
    };
    return { host, port: await fakePeer(t, (socket) => socket.once('data', () => hangUp(socket))) };
  };
  const a = new DialingEndpoint(sender);
  const transport = await new TcpNetwork(t).start(a);
  transport.link(receiver, await addressOf('first'), await addressOf('second'));
  await changes.until(() => dialled.length === 4);
  assert.deepEqual(dialled, ['first', 'second', 'first', 'first']);
  const delaysMs = timers.calls.map((call) => Number(call.arguments[1])).filter((ms) => ms <= 1000);
  assert.deepEqual([delaysMs, a.reasons.length], [[10, 20, 10], 2]);
});
